// For model servers: how busy their GPUs are, the time to the first token, and the requests that wait.
// @ts-check

import { clock, duration, figure, html, number, percent, rate, seconds } from './format.js';

/**
 * @typedef {(number | null)[]} Steps
 * @typedef {{ utilization: number, target: number, limit_seconds: number, until: string, step_seconds: number, first_token_seconds: Steps, waiting: Steps }} Model
 */

const TOP = 16;
const BOTTOM = 112;

/**
 * Draws a bar for each known step.
 * @param {Model} model
 * @param {string} title
 * @param {Steps} values
 * @param {number} [limit] drawn as a line; higher values are marked
 */
function plot(model, title, values, limit) {
  const top = Math.max(limit ?? 1, ...values.map((value) => value ?? 0));
  const y = (/** @type {number} */ value) => BOTTOM - (BOTTOM - TOP) * value / top;
  const time = (/** @type {number} */ step) => clock(seconds(model.until) - (values.length - step) * model.step_seconds);
  const bars = values.map((value, step) => (value === null ? '' : html`<rect class="${value > (limit ?? Infinity) ? 'short' : 'day'}"
    x="${100 * step / values.length}%" width="${100 / values.length}%" y="${y(value) - 1}" height="${BOTTOM - y(value) + 1}"><title>${time(step)}: ${number(value)}</title></rect>`));
  return html`<figure><figcaption class="quiet">${title}, up to ${number(Math.max(0, ...values.map((value) => value ?? 0)))}</figcaption><svg class="plot" width="100%" height="134" role="img" aria-label="${title}">
    ${bars}${limit ? html`<line class="event" x2="100%" y1="${y(limit)}" y2="${y(limit)}"/><text y="${y(limit) - 3}">limit: ${number(limit)}</text>` : ''}
    <text y="130">${time(0)}</text><text x="100%" y="130" text-anchor="end">${time(values.length)}</text></svg></figure>`;
}

/** @param {{ model: Model, summary: { requests_per_second_per_replica: number } }} page */
export function card({ model, summary }) {
  const [first, waiting] = [model.first_token_seconds.at(-1) ?? null, model.waiting.at(-1) ?? null];
  const lately = `mean of the last ${duration(model.step_seconds)}`;
  return html`<h2>The model servers</h2><dl>
    ${figure(['First token', first === null ? 'Not known' : `${number(first)} s`, `${lately}; the limit is ${number(model.limit_seconds)} s`, (first ?? 0) > model.limit_seconds ? 'bad' : ''])}
    ${figure(['Waiting requests', waiting === null ? 'Not known' : number(waiting), lately, ''])}
    ${figure(['GPUs busy', percent(model.utilization), `the target is ${percent(model.target)}`, model.utilization > model.target ? 'warn' : 'good'])}
    ${figure(['One replica', rate(summary.requests_per_second_per_replica), 'at that target', ''])}</dl>
    <div class="two">${plot(model, 'Mean time to the first token, seconds', model.first_token_seconds, model.limit_seconds)}
    ${plot(model, 'Waiting requests', model.waiting)}</div>`;
}

export const compared = html`<p class="value">Not compared</p>
  <p>A replay of the load cannot tell which first tokens another rule would have made late. <code>optimizer report</code> compares the GPU-hours that ran with a plan.</p>`;
