// The main chart with its range and its chosen time, and the decisions of both.
// @ts-check
/* global document, ResizeObserver */

import * as chart from './chart.js';
import * as decisions from './decisions.js';
import { html, onButton, render, seconds } from './format.js';
import * as history from './history.js';
import * as whatIf from './what-if.js';

/**
 * @typedef {{ from: string, step_seconds: number, load: history.Steps, replicas: history.Steps }} Series
 * @typedef {history.Application & { past: Series | null, ahead: Series | null, service_level: { promised: number } | null }} Summary
 * @typedef {{ as_of: string, summary: Summary, events: object[] }} Page
 * @typedef {{ from: number, to: number }} Step
 */

const HOUR = 3600;
const DAY = 24 * HOUR;
const WEEK = 7 * DAY;
/** @type {[number, string][]} */
const RANGES = [[HOUR, '1 h'], [3 * HOUR, '3 h'], [DAY, '24 h'], [WEEK, '7 d']];
/** With Shift, an arrow key moves by this share of the chart. */
const LONG_MOVE = 1 / 24;

const ofTheRange = history.follower(show);
const ofTheHour = history.follower(show);
const plot = /** @type {HTMLElement} */ (document.getElementById('chart'));

/** @type {Page | undefined} */
let page;
/** @type {{ now: number, past: Step[], steps: Step[] } | undefined} */
let scene;
/** @type {number | undefined} */
let range;
/** @type {number | undefined} */
let cursor;
/** @type {number | undefined} */
let chosen;

/**
 * @param {Page} newest
 * @param {boolean} another whether it is that of another application
 */
export function follow(newest, another) {
  page = newest;
  chosen = another ? undefined : chosen;
  show();
}

/**
 * The chart ends now, unless the chosen time would then lie before it.
 * @param {Page} shown
 * @returns {history.Span}
 */
function spanOf({ as_of: now, summary: { ahead } }) {
  // A plan of ten minutes would be too narrow beside three hours.
  const length = range ?? (ahead && ahead.replicas.length * ahead.step_seconds < HOUR / 3 ? HOUR : 3 * HOUR);
  return chosen === undefined || chosen > seconds(now) - length ? { length } : { length, end: chosen + length / 2 };
}

/** @param {number} middle */
const hourAround = (middle) => ({ from: middle - HOUR / 2, to: middle + HOUR / 2 });

function show() {
  if (!page) {
    return;
  }
  const now = seconds(page.as_of);
  const span = spanOf(page);
  const to = span.end ?? now;
  render('decisions', decisions.ofTheRange(page, ofTheRange(page.summary, span, now), { from: to - span.length, to }));
  render('chosen', chosen === undefined ? ''
    : decisions.ofTheHour(page, ofTheHour(page.summary, { length: HOUR, end: hourAround(chosen).to }, now), hourAround(chosen)));
  draw();
}

/**
 * The optimizer forgets its own past at a restart, and the log fills these gaps.
 * @param {Series} past
 * @param {history.History | undefined} logged
 */
function completed(past, logged) {
  const filled = (/** @type {'load' | 'replicas'} */ series) => past[series]
    .map((value, i) => value ?? history.valueAt(logged, series, seconds(past.from) + i * past.step_seconds));
  return { ...past, load: filled('load'), replicas: filled('replicas') };
}

function draw() {
  if (!page?.summary.past || plot.clientWidth === 0) {
    return;
  }
  const now = seconds(page.as_of);
  const span = spanOf(page);
  const logged = ofTheRange(page.summary, span, now).history;
  const past = logged && (span.length > DAY || span.end) ? logged : completed(page.summary.past, logged);
  const drawn = chart.sceneOf({ ...page.summary, past }, now, span.length, { whatIf: whatIf.plan(), history: logged, events: page.events, end: span.end });
  const step = drawn.steps.find((/** @type {Step} */ each) => each.from === cursor);
  scene = drawn;
  render('ranges', RANGES.map(([length, name]) => html`
    <button id="range-${length / HOUR}" type="button" value="${length}" aria-pressed="${length === span.length}">${name}</button>`));
  render('chart', chart.large(drawn, page.events, plot.clientWidth, { cursor: step, chosen: chosen && hourAround(chosen) }));
  render('readout', step ? chart.readout(step, drawn) : 'Click a time for its decisions, or choose it with the arrow keys and Enter.');
  document.getElementById('tried')?.toggleAttribute('hidden', drawn.tried.length === 0);
}

/** @param {number | undefined} at */
function choose(at) {
  chosen = at && page && 60 * Math.floor(Math.min(at, seconds(page.as_of)) / 60);
  show();
  document.getElementById('chosen')?.scrollIntoView({ block: 'nearest' });
}

/** Shows the last week, and opens the time in which most requests failed. */
export async function findFailures() {
  if (!page) {
    return;
  }
  const { summary, as_of: now } = page;
  const { history: week } = await history.read(summary, { length: WEEK }, seconds(now));
  const [worst] = history.failures(week, summary.service_level?.promised);
  if (page.summary.app === summary.app) {
    range = worst?.from > seconds(now) - DAY ? DAY : WEEK;
    choose(worst && (worst.from + worst.to) / 2);
  }
}

/** @param {Step | undefined} step */
function point(step) {
  cursor = step?.from;
  draw();
}

/** @param {KeyboardEvent} event */
function press({ key, shiftKey }) {
  const steps = scene?.steps ?? [];
  const at = steps.findIndex(({ from }) => from === cursor);
  const move = { ArrowLeft: -1, ArrowRight: 1 }[key];
  if (move && scene) {
    const next = (at < 0 ? scene.past.length : at) + move * (shiftKey ? Math.ceil(LONG_MOVE * steps.length) : 1);
    point(steps[Math.max(0, Math.min(steps.length - 1, next))]);
  } else if (key === 'Enter' && at >= 0) {
    choose((steps[at].from + steps[at].to) / 2);
  } else if (key === 'Escape') {
    choose(undefined);
  }
}

export function listen() {
  /** @type {(event: MouseEvent) => Step | undefined} */
  const under = ({ clientX }) => scene && chart.stepAt(scene, plot.clientWidth, clientX - plot.getBoundingClientRect().left);
  new ResizeObserver(draw).observe(plot);
  plot.addEventListener('pointermove', (event) => point(under(event)));
  plot.addEventListener('pointerleave', () => point(undefined));
  plot.addEventListener('click', (event) => {
    const step = under(event);
    choose(step && (step.from + step.to) / 2);
  });
  plot.addEventListener('keydown', press);
  onButton('ranges', (/** @type {string} */ length) => {
    range = Number(length);
    show();
  });
  onButton('decisions', (/** @type {string} */ at) => choose(Number(at)));
  onButton('chosen', (/** @type {string} */ at) => {
    choose(at ? Number(at) : undefined);
    if (!at) {
      plot.focus();
    }
  });
  whatIf.listen(draw);
}
