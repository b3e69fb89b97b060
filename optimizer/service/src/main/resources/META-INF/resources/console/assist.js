// In assist mode: who holds the count, and what the settings of the HPA cost.
// @ts-check

import { figure, html, inZone, number, seconds } from './format.js';

/** @typedef {{ setting: string, value: number, advised?: number, replica_hours: number, since: string }} Surplus */
/** @typedef {{ min_replicas: number, held_by?: 'plan' | 'minimum' | 'target', surplus: Surplus[] }} Assist */

const HOLDERS = {
  plan: ['The plan', 'the HPA adds replicas if it sees more load'],
  minimum: ['Your minimum', 'the plan needs fewer replicas'],
  target: ['The HPA’s target', 'the plan needs fewer replicas'],
};

/**
 * @param {Surplus} surplus
 * @returns {[string, string, string, string]}
 */
function cost({ setting, value, advised, replica_hours: hours, since }) {
  const began = inZone(seconds(since), { dateStyle: 'medium', timeStyle: 'short' });
  const advice = advised === undefined ? 'no higher one is advised' : `${advised} would free them`;
  return [`The ${setting} (${value}) has cost`, `${number(hours)} replica-hours`, `since ${began}; ${advice}`, ''];
}

/** @param {Assist} assist */
export function card({ min_replicas: minimum, held_by: holder, surplus }) {
  const [name, detail] = holder ? HOLDERS[holder] : ['Not known', 'there is no plan, or the load data is incomplete'];
  return html`<h2>Beside your HPA</h2><dl>
    ${figure(['Its minimum', minimum, 'the plan sets it, and never the count', ''])}
    ${figure(['The count is held by', name, detail, ''])}
    ${surplus.map(cost).map(figure)}</dl>`;
}
