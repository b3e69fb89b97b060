// For a load that is a queue: its backlog, the waiting time, and what a worker finishes.
// @ts-check

import { duration, figure, html, number, rate } from './format.js';

/** @typedef {{ backlog: number, wait_seconds: number, max_wait_seconds: number, partitions: number, capacity_basis: keyof typeof BASIS }} Queue */

const BASIS = {
  typed: 'as configured in the policy',
  lower_bound: 'learned, and may be more',
  limit: 'learned from a backlog',
};

/** @param {{ queue: Queue, summary: { requests_per_second_per_replica: number } }} page */
export function card({ queue, summary }) {
  const tone = queue.wait_seconds > queue.max_wait_seconds ? 'bad' : 'good';
  return html`<h2>The queue</h2><dl>
    ${figure(['Backlog', number(queue.backlog), `items that are not done${queue.partitions ? `, in ${queue.partitions} partitions` : ''}`, ''])}
    ${figure(['Waiting time', duration(queue.wait_seconds), `of the oldest item; you allow ${duration(queue.max_wait_seconds)}`, tone])}
    ${figure(['One worker', rate(summary.requests_per_second_per_replica), BASIS[queue.capacity_basis], ''])}</dl>`;
}

export const compared = html`<p class="value">Run a backtest</p>
  <p><code>optimizer backtest --max-wait</code> compares the workers of a queue with rules on its length.</p>`;
