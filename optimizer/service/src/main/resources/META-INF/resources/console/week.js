// The last week from Prometheus: load, replicas and failed requests, also from before the first plan.
// @ts-check

import * as api from './api.js';
import { duration, html, inZone, level, number, rateUnit, seconds, zoneOffset } from './format.js';

/** @typedef {(number | null)[]} Hours */
/** @typedef {{ from: string, step_seconds: number, known_hours: number, good: number | null, load: Hours, replicas: Hours, failed_share: Hours }} Week */
/** @typedef {{ week?: Week, problem?: { message: string } }} Read */

/** A week costs Prometheus far more than a plan, and changes slowly. */
const AGAIN_MILLIS = 1_800_000;
const RETRY_MILLIS = 60_000;
const HEIGHT = 64;

/**
 * Returns a function that tells what a route has answered for an application, and reads it anew if that is old.
 * @param {string} route also the key of the answer
 * @param {(path: string) => Promise<unknown>} get
 */
export function following(route, get) {
  let path = '';
  let readAt = 0;
  /** @type {{ problem?: { message: string } }} */
  let newest = {};
  return (/** @type {{ group: string, app: string }} */ application, /** @type {() => void} */ changed) => {
    const wanted = `/applications${api.pathOf(application)}/${route}`;
    if (wanted !== path || Date.now() - readAt > (newest.problem ? RETRY_MILLIS : AGAIN_MILLIS)) {
      newest = wanted === path ? newest : {};
      [path, readAt] = [wanted, Date.now()];
      get(wanted).then((answer) => ({ [route]: answer }), (problem) => ({ problem })).then((read) => {
        if (wanted === path) {
          newest = read;
          changed();
        }
      });
    }
    return newest;
  };
}

/** @type {(application: { group: string, app: string }, changed: () => void) => Read} */
export const follow = following('week', api.getSlowly);

/** @type {Map<string, { at: number, failed: boolean }>} */
const asked = new Map();
let reading = false;

/**
 * Reads the week of one of some applications, whose good share the optimizer then shows in the overview.
 * @param {{ group: string, app: string }[]} applications
 */
export async function readNext(applications) {
  const isDue = (/** @type {string} */ each) => Date.now() - (asked.get(each)?.at ?? 0) > (asked.get(each)?.failed ? RETRY_MILLIS : AGAIN_MILLIS);
  const next = applications.map(api.pathOf).filter(isDue).sort((one, other) => (asked.get(one)?.at ?? 0) - (asked.get(other)?.at ?? 0))[0];
  if (next && !reading) {
    reading = true;
    const [{ status }] = await Promise.allSettled([api.getSlowly(`/applications${next}/week`)]);
    asked.set(next, { at: Date.now(), failed: status === 'rejected' });
    reading = false;
  }
}

/**
 * Tells whether the overview has failed to read the week of an application.
 * @param {{ group: string, app: string }} application
 */
export const isUnreadable = (application) => asked.get(api.pathOf(application))?.failed === true;

/**
 * @param {Week} week
 * @param {string} title
 * @param {Hours} values
 * @param {(hour: number) => string} kind the class of an hour's bar
 */
function bars({ from, step_seconds: step }, title, values, kind) {
  const top = Math.max(0, ...values.map((value) => value ?? 0));
  const width = 100 / values.length;
  const offset = zoneOffset(seconds(from));
  const marks = values.map((value, hour) => {
    const begin = seconds(from) + hour * step;
    const day = (begin + offset) % 86_400 < step && hour < values.length - 6
      ? html`<text x="${hour * width}%" y="${HEIGHT + 14}">${inZone(begin + 43_200, { weekday: 'short' })}</text>`
      : '';
    const height = value && HEIGHT * value / top;
    return html`${day}${height ? html`<rect class="${kind(hour)}" x="${hour * width}%" width="${0.85 * width}%" y="${HEIGHT - height}" height="${height}"/>` : ''}`;
  });
  return top === 0 ? '' : html`<figure><figcaption class="quiet">${title}, up to ${number(top)}</figcaption>
    <svg class="plot" width="100%" height="${HEIGHT + 18}" role="img" aria-label="${title}">${marks}</svg></figure>`;
}

/**
 * @param {Read} read
 * @param {number | undefined} promised percent
 */
export function card({ week, problem }, promised) {
  if (!week?.known_hours) {
    return problem ? html`<h2>The last week</h2><p class="warn">It cannot be read: ${problem.message}.</p>` : '';
  }
  const broke = (/** @type {number} */ hour) => 100 * (1 - (week.failed_share[hour] ?? 0)) < (promised ?? 0);
  const share = week.good === null ? '' : html`<p class="value ${week.good < (promised ?? 0) ? 'bad' : ''}">${level(week.good)} good</p>`;
  return html`<h2>The last week <small>${duration(week.known_hours * week.step_seconds)} in Prometheus</small></h2>${share}
    ${bars(week, `Load in ${rateUnit}`, week.load, (hour) => (broke(hour) ? 'short' : 'day'))}
    ${bars(week, 'Replicas', week.replicas, () => 'day')}
    ${week.load.some((_, hour) => broke(hour)) ? html`<p class="quiet">In a red hour, more requests failed than the SLO allows.</p>` : ''}`;
}
