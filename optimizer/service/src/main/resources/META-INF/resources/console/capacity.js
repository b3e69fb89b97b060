// What one replica serves: response time and bad requests by its rate, with the capacity as a line.
// @ts-check

import { clock, dayAndClock, html, number, percent, rate, seconds } from './format.js';

/**
 * @typedef {{ requests_per_second: number, requests: number, bad_share: number, response_ms: number | null }} Point
 * @typedef {{ at: string, before: number, release: boolean }} Drop
 * @typedef {{ since: string, proven_requests_per_second: number, seen: boolean, concurrency_limit: number, unloaded_ms: number, knee_ms: number }} Evidence
 * @typedef {{ name: string, limit: number, utilization: number, target: number, stated: boolean }} Resource
 * @typedef {{ requests_per_second: number, basis: keyof typeof BASIS, estimated: boolean, probed: boolean, resource?: Resource, evidence: Evidence, drop?: Drop, points: Point[] }} Capacity
 */

const BASIS = {
  typed: 'Configured. No lower rate has overloaded a replica, and no higher one is tried.',
  measured: 'Measured. It follows from the utilization of the resource that fills first.',
  guess: 'A guess that keeps the present count, until replicas have served well for two minutes.',
  lower_bound: 'Learned from what replicas have served well. They may serve more, but scale-down tests only approach a limit that the policy states.',
  limit: 'Learned. At higher rates requests have waited or failed.',
};

const ASSUMED = 'An estimate. No replica has been measured at that rate yet.';

const TOP = 12;
const BOTTOM = 112;
/** The scale of bad shares is logarithmic, from this one to all requests. */
const LEAST_SHARE = 1e-5;

/**
 * Draws one figure of the points.
 * @param {Capacity} capacity
 * @param {string} title
 * @param {(point: Point) => [number, string, string] | null} read the height from 0 to 1, the text and the class of a point
 * @param {[number, string][]} marks the height and the text of each line across, the highest first
 */
function plot({ requests_per_second: capacity, points }, title, read, marks) {
  const rates = [capacity, ...points.map((point) => point.requests_per_second)];
  const low = 0.9 * Math.min(...rates);
  const high = 1.1 * Math.max(...rates);
  const x = (/** @type {number} */ value) => `${100 * (value - low) / (high - low)}%`;
  const y = (/** @type {number} */ height) => BOTTOM - (BOTTOM - TOP) * height;
  const dots = points.map((point) => {
    const value = read(point);
    return value ? html`<circle class="${value[2]}" cx="${x(point.requests_per_second)}" cy="${y(value[0])}" r="3.5">
      <title>${rate(point.requests_per_second)}: ${value[1]}, of ${number(point.requests)} requests</title></circle>` : '';
  });
  return html`<figure><figcaption class="quiet">${title}. Dotted: ${marks.map(([, text]) => text).join(', ')}</figcaption><svg class="plot" width="100%" height="134" role="img" aria-label="${title}">
    <line class="grid" x2="100%" y1="${BOTTOM}" y2="${BOTTOM}"/>
    ${marks.map(([height]) => html`<line class="event" x2="100%" y1="${y(height)}" y2="${y(height)}"/>`)}
    <line class="load" x1="${x(capacity)}" x2="${x(capacity)}" y1="${TOP}" y2="${BOTTOM}"/>${dots}
    <text y="130">${capacity - low > (high - low) / 6 ? number(low) : ''}</text><text class="title" x="${x(capacity)}" y="130" text-anchor="middle">${number(capacity)}</text></svg></figure>`;
}

/**
 * Says how full the resource is that limits a replica.
 * @param {Capacity} capacity
 */
function utilization({ resource }) {
  if (!resource) {
    return '';
  }
  const share = (/** @type {number} */ value) => `${Math.round(100 * value)} %`;
  return html`<p><strong>${resource.name} ${share(resource.utilization)} busy, target ${share(resource.target)}</strong>, of ${number(resource.limit)} in each replica.
    ${resource.stated ? 'A setting states this limit.' : 'This limit is exported, and something else may fill first.'}</p>`;
}

/**
 * The card; nothing if the capacity is not learned.
 * @param {Capacity | undefined} capacity
 * @param {number} promised percent
 * @param {boolean} timed whether response times are measured
 */
export function card(capacity, promised, timed) {
  if (!capacity) {
    return '';
  }
  const { drop, estimated, evidence, points } = capacity;
  const allowed = 1 - promised / 100;
  const { seen } = evidence;
  const assumed = capacity.basis === 'lower_bound' && estimated;
  const height = (/** @type {number} */ share) => 1 - Math.log(Math.max(LEAST_SHARE, share)) / Math.log(LEAST_SHARE);
  // Far slower responses stay at the top, so that the bend remains visible.
  const top = Math.min(2 * evidence.knee_ms, Math.max(1.2 * evidence.knee_ms, ...points.map((point) => point.response_ms ?? 0)));
  return html`<h2>What one replica serves</h2><p class="value">${rate(capacity.requests_per_second)}${estimated ? ' (estimate)' : ''}</p>
    <p>${assumed ? ASSUMED : BASIS[capacity.basis]} ${drop ? `It was ${number(drop.before)} until ${drop.release ? 'the release at ' : ''}${clock(seconds(drop.at))}.` : ''}</p>
    ${utilization(capacity)}
    <p ${capacity.basis === 'typed' || capacity.basis === 'guess' || !seen ? 'hidden' : ''}>${rate(evidence.proven_requests_per_second)} were served well since
      ${dayAndClock(seconds(evidence.since))}${timed ? `: ${number(evidence.concurrency_limit)} requests in progress, each of ${number(evidence.unloaded_ms)} ms without waiting` : ''}.</p>
    <div class="two" ${points.length > 0 ? '' : 'hidden'}>${!timed ? '' : plot(capacity, 'Mean response time, by requests/s of one replica',
      ({ response_ms: ms }) => (ms === null ? null : [Math.min(1, ms / top), `${number(ms)} ms`, ms > evidence.knee_ms ? 'short' : 'day']),
      [[evidence.knee_ms / top, `knee at ${number(evidence.knee_ms)} ms`], [evidence.unloaded_ms / top, `unloaded at ${number(evidence.unloaded_ms)} ms`]])}
    ${plot(capacity, 'Bad requests, by requests/s of one replica',
      ({ bad_share: share }) => [height(share), `${percent(share)} bad`, share > allowed ? 'short' : 'day'], [[height(allowed), `SLO at ${percent(allowed)}`]])}</div>`;
}

/**
 * The card of a load that is counted inside the replicas, where no overload shows.
 * @param {Capacity | undefined} capacity
 */
export function countedInside(capacity) {
  if (!capacity) {
    return '';
  }
  return html`<h2>What one replica serves</h2><p class="value">${rate(capacity.requests_per_second)}</p>
    ${utilization(capacity)}
    <p>${capacity.basis === 'measured' ? BASIS.measured : capacity.basis === 'typed' ? 'Configured.' : 'This is estimated from its history or a configured capacity, with room to spare.'}
      The requests are counted inside the replicas, where no overload shows.</p>
    <p>The load of a proxy in front of them would show one: <code>optimizer doctor</code> names it.
      If the server takes every request at once, set <code>sees_overload = true</code>.</p>`;
}

/**
 * What a limit would save, in the words of the reason.
 * @param {string} sentence
 */
export function advice(sentence) {
  return html`<p id="advice"><strong>The policy states no limit:</strong> ${sentence}.</p>`;
}
