// Reads spans of the decision log, summed up by the optimizer. A slow log delays nothing else on the page.
// @ts-check

import * as api from './api.js';
import { seconds } from './format.js';

/**
 * @typedef {(number | null)[]} Steps
 * @typedef {{ kind: keyof typeof MARKS, from: string, to: string }} Mark
 * @typedef {{ from: string, step_seconds: number, load: Steps, replicas: Steps, failed_share: Steps, marks: Mark[] }} History
 * @typedef {{ history?: History, problem?: { message: string } }} Read
 * @typedef {{ group: string, app: string }} Application
 * @typedef {{ length: number, end?: number }} Span in seconds; without an end it reaches up to now
 * @typedef {{ from: number, to: number, requests: number, failed: number }} Failure
 */

/** The lane of each mark in the chart, and its words. */
export const MARKS = {
  pause: ['Paused', 'scaling was paused'],
  deploy: ['Deploy', 'a deploy'],
  scale_up_test: ['Tests', 'a scale-up test'],
  scale_down_test: ['Tests', 'a scale-down test'],
};

/** A span is read again after this share of its length, so an hour with each refresh. */
const AGAIN_SHARE = 1 / 900;
const RETRY_SECONDS = 15;
/** Failed shares that differ by more than this factor have different causes. */
const SAME_FAILURE = 100;

/**
 * @param {Application} application
 * @param {Span} span
 * @param {number} now
 * @returns {Promise<Read>}
 */
export function read(application, { length, end }, now) {
  const to = end ?? Math.floor(now) + 1;
  const [from, until] = [to - length, to].map((at) => new Date(1000 * at).toISOString());
  return api.getSlowly(`/applications${api.pathOf(application)}/history`, { from, to: until })
    .then((history) => ({ history }), (problem) => ({ problem }));
}

/**
 * Returns a function that tells what is known of a span, and reads it anew if that is old.
 * @param {() => void} changed
 */
export function follower(changed) {
  /** @type {{ key: string, newest: Read, reading: boolean, askedAt: number, asOf: number }} */
  let state = { key: '', newest: {}, reading: false, askedAt: 0, asOf: 0 };
  return (/** @type {Application} */ application, /** @type {Span} */ span, /** @type {number} */ now) => {
    const key = `${api.pathOf(application)} ${span.length} ${span.end}`;
    state = key === state.key ? state : { key, newest: {}, reading: false, askedAt: 0, asOf: 0 };
    const mine = state;
    // The clock of a demo runs faster than that of the browser.
    const age = Math.max(Date.now() / 1000 - mine.askedAt, now - mine.asOf);
    if (!mine.reading && age > (mine.newest.problem ? RETRY_SECONDS : AGAIN_SHARE * span.length)) {
      mine.reading = true;
      read(application, span, now).then((newest) => {
        Object.assign(mine, { newest, reading: false, askedAt: Date.now() / 1000, asOf: now });
        changed();
      });
    }
    return mine.newest;
  };
}

/**
 * Returns the value of the step that contains a moment; null if it is not known.
 * @param {History | undefined} history
 * @param {'load' | 'replicas' | 'failed_share'} series
 * @param {number} at
 */
export const valueAt = (history, series, at) => history?.[series][Math.floor((at - seconds(history.from)) / history.step_seconds)] ?? null;

/**
 * Returns the times in which more requests failed than the SLO allows, those with the most failures first.
 * @param {History | undefined} history
 * @param {number} [promised] percent
 */
export function failures(history, promised = 100) {
  /** @type {Failure[]} */
  const all = [];
  history?.failed_share.forEach((share, i) => {
    if (share === null || 100 * (1 - share) >= promised) {
      return;
    }
    const from = seconds(history.from) + i * history.step_seconds;
    const before = history.failed_share[i - 1] ?? 0;
    if (all.at(-1)?.to !== from || Math.max(share / before, before / share) > SAME_FAILURE) {
      all.push({ from, to: from, requests: 0, failed: 0 });
    }
    const last = all[all.length - 1];
    const requests = (history.load[i] || 1) * history.step_seconds;
    last.to += history.step_seconds;
    last.requests += requests;
    last.failed += requests * share;
  });
  return all.sort((one, other) => other.failed - one.failed);
}
