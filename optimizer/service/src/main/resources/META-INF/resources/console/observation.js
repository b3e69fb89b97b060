// In observe mode: the recommended count beside the real one, and the replica-hours of both.
// @ts-check

import { figure, html, inZone, number, percent, seconds } from './format.js';

/** @typedef {{ since: string, replica_hours: number, recommended_replica_hours: number }} Observation */

/**
 * @param {Observation} observation
 * @returns {[string, string, string, string][]}
 */
function hours({ since, replica_hours: actual, recommended_replica_hours: recommended }) {
  const began = inZone(seconds(since), { dateStyle: 'medium', timeStyle: 'short' });
  const saved = actual > 0 ? 1 - recommended / actual : 0;
  const difference = Math.abs(saved) < 0.005 ? 'as many' : `${percent(Math.abs(saved))} ${saved > 0 ? 'fewer' : 'more'}`;
  return [
    ['Replica-hours that ran', number(actual), `since ${began}`, ''],
    ['Recommended replica-hours', number(recommended), `${difference}, in the same time`, ''],
  ];
}

/** @param {{ observing: boolean, recommended?: number, observation?: Observation, summary: { replicas: { now: number } } }} page */
export function card({ observing, recommended, observation, summary }) {
  if (!observing) {
    return '';
  }
  return html`<h2>Beside your current scaling</h2><dl>
    ${figure(['Running', summary.replicas.now, 'replicas', ''])}
    ${figure(['Recommended', recommended ?? 'No plan', 'by what replicas have served so far', ''])}
    ${observation ? hours(observation).map(figure) : ''}</dl>`;
}
