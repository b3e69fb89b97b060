// Load against capacity as SVG: small in the list, large with axes on the page. The style sheet has the colours.

import { clock, counted, dayAndClock, html, inZone, number, percent, rate, seconds, zoneOffset } from './format.js';
import { failures, MARKS, valueAt } from './history.js';
import { failing } from './words.js';

const MARGIN = { left: 52, right: 4, top: 24 };
const HEIGHT = { load: 260, gap: 36, replicas: 64, lane: 16, axis: 24 };
const LANES = ['Failed', 'Paused', 'Deploy', 'Tests'];
const LABEL_WIDTH = 56;
const DAY = 86_400;
const LETTER_WIDTH = 7;

/** Turns the arrays of a past or a plan into one object for each step. */
function stepsOf(series, each) {
  return (series?.replicas ?? []).map((replicas, i) => {
    const from = seconds(series.from) + i * series.step_seconds;
    const capacity = replicas === null || each === null ? null : replicas * (series.requests_per_second_per_replica?.[i] ?? each);
    return { from, to: from + series.step_seconds, replicas, capacity, load: series.load[i], low: series.low?.[i], high: series.high?.[i] };
  });
}

/**
 * The steps from some seconds before now to the end of the plan, or those before an earlier end.
 * @param {object} summary
 * @param {number} now
 * @param {number} back
 * @param {{ whatIf?: object, history?: object, events?: object[], end?: number }} [more]
 */
export function sceneOf(summary, now, back, { whatIf, history, events = [], end } = {}) {
  const each = summary.requests_per_second_per_replica;
  const ahead = end ? [] : stepsOf(summary.ahead, each);
  const split = ahead[0]?.from ?? end ?? now;
  const from = (end ?? now) - back;
  const to = end ?? Math.max(now + back / (back > DAY ? 100 : 20), ahead.at(-1)?.to ?? 0);
  const past = stepsOf(summary.past, each)
    .filter((step) => step.from >= from && step.from < split)
    .map((step) => ({ ...step, to: Math.min(step.to, split), failedShare: valueAt(history, 'failed_share', step.from) }));
  const tried = stepsOf(whatIf, each).filter((step) => step.to <= to);
  // Where requests are counted, load above the capacity is often served, as in a probe.
  const marksExcess = !summary.service_level?.measured || summary.status === 'short';
  const spans = [
    ...failures(history, summary.service_level?.promised).map((failure) => ({ ...failure, kind: 'failed', lane: 'Failed' })),
    ...(history?.marks ?? []).map(({ kind, ...mark }) => ({ from: seconds(mark.from), to: seconds(mark.to), kind, lane: MARKS[kind][0] })),
    ...events.filter(({ kind, text }) => kind === 'deploy' || text.startsWith('Release')).map(({ at }) => ({ from: seconds(at), to: seconds(at), kind: 'deploy', lane: 'Deploy' })),
  ];
  return { from, now, to, past, ahead, tried, spans, marksExcess, steps: [...past, ...ahead] };
}

/** Splits steps where one of some values is unknown, so that nothing is drawn there. */
function runs(steps, ...keys) {
  const all = [[]];
  for (const step of steps) {
    if (keys.every((key) => Number.isFinite(step[key]))) {
      all.at(-1).push(step);
    } else {
      all.push([]);
    }
  }
  return all.filter((run) => run.length > 0);
}

const stairs = (run, key) => run.flatMap((step) => [[step.from, step[key]], [step.to, step[key]]]);

const curve = (run, key) => [[run[0].from, run[0][key]], ...run.map((step) => [(step.from + step.to) / 2, step[key]]), [run.at(-1).to, run.at(-1)[key]]];

const toGround = (points) => [...points, [points.at(-1)[0], 0], [points[0][0], 0]];

const highest = ({ steps, tried }, ...keys) => Math.max(1, ...[...steps, ...tried].flatMap((step) => keys.map((key) => step[key] ?? 0)));

const scale = (from, to, first, last) => (value) => Math.round(10 * (first + (last - first) * (value - from) / (to - from))) / 10;

function pen(x, y) {
  return (kind, shapes) => shapes.map((points) => html`<path class="${kind}" d="M${points.map(([at, value]) => `${x(at)},${y(value)}`).join('L')}"/>`);
}

function filledStairs(draw, { steps, tried }, key) {
  const lines = runs(steps, key).map((run) => stairs(run, key));
  return [draw('room', lines.map(toGround)), draw('capacity', lines), draw('tried', runs(tried, key).map((run) => stairs(run, key)))];
}

function loadAndCapacity(draw, scene) {
  const short = scene.steps.map((step) => (scene.marksExcess && step.load > (step.capacity ?? Infinity) ? step : {}));
  const failed = scene.past.map((step) => (step.failedShare > 0 && step.load ? { ...step, failed: step.failedShare * step.load } : {}));
  return [
    filledStairs(draw, scene, 'capacity'),
    draw('failed', runs(failed, 'failed').map((run) => toGround(curve(run, 'failed')))),
    draw('band', runs(scene.ahead, 'low').map((run) => [...curve(run, 'high'), ...curve(run, 'low').reverse()])),
    draw('short', runs(short, 'load').map((run) => [...curve(run, 'load'), ...stairs(run, 'capacity').reverse()])),
    draw('load', runs(scene.past, 'load').map((run) => curve(run, 'load'))),
    draw('forecast', runs(scene.ahead, 'load').map((run) => curve(run, 'load'))),
  ];
}

export function small(scene) {
  const x = scale(scene.from, scene.to, 0, 400);
  // Without the capacity of a replica, the count is all that can be shown.
  const sized = scene.steps.some((step) => step.capacity !== null);
  const draw = pen(x, scale(0, sized ? highest(scene, 'load', 'capacity', 'high') : highest(scene, 'replicas'), 43, 2));
  return html`<svg class="plot small" viewBox="0 0 400 44" preserveAspectRatio="none" aria-hidden="true">
    ${sized ? loadAndCapacity(draw, scene) : filledStairs(draw, scene, 'replicas')}<path class="now" d="M${x(scene.now)},0V44"/></svg>`;
}

/** Round whole values from 0 to at least the top. */
function ticks(top, most) {
  const power = 10 ** Math.max(0, Math.floor(Math.log10(top / most)));
  const step = power * [1, 2, 5, 10].find((factor) => factor * power * most >= top);
  return Array.from({ length: Math.ceil(top / step) + 1 }, (_, i) => i * step);
}

function timeTicks({ from, to }, width) {
  const step = 60 * ([10, 15, 30, 60, 120, 180, 360, 720, 1440].find((minutes) => (to - from) / (60 * minutes) < (width - MARGIN.left) / LABEL_WIDTH) ?? 2880);
  const offset = -zoneOffset(to);
  const first = Math.ceil((from - offset) / step) * step + offset;
  return Array.from({ length: Math.ceil((to - first) / step) }, (_, i) => first + i * step)
    .map((at) => [at, (at - offset) % DAY === 0 ? inZone(at + DAY / 2, { weekday: 'short', day: 'numeric' }) : clock(at)]);
}

/** A line for each event, with its text where there is room. */
function marks(events, x, width) {
  let free = 0;
  return events.map(({ at, text }) => {
    const length = text.length * LETTER_WIDTH;
    const left = Math.max(free, Math.min(x(seconds(at)) - length / 2, width - length));
    const fits = left <= x(seconds(at)) && left + length <= width;
    free = fits ? left + length : free;
    return html`<path class="event" d="M${x(seconds(at))},${MARGIN.top - 6}v${HEIGHT.load + 6}"/>
      <text x="${left + length / 2}" y="12" text-anchor="middle">${fits ? text : ''}</text>`;
  });
}

const timeScale = (scene, width) => scale(scene.from, scene.to, MARGIN.left, width - MARGIN.right);

/** A row for each kind of span, below the replicas. The shortest one is still two pixels wide. */
function lanes({ from, to, spans }, x, top) {
  return LANES.map((lane, row) => {
    const y = top + row * HEIGHT.lane;
    return html`<text x="${MARGIN.left - 6}" y="${y + 9}" text-anchor="end">${lane}</text><path class="grid" d="M${x(from)},${y + 5}H${x(to)}"/>
      ${spans.filter((span) => span.lane === lane && span.to >= from && span.from <= to).map((span) => {
        const left = x(Math.max(from, span.from));
        return html`<rect class="${span.kind}" x="${left}" y="${y}" width="${Math.max(2, x(Math.min(to, span.to)) - left)}" height="10"/>`;
      })}`;
  });
}

export function large(scene, events, width, { cursor, chosen }) {
  const x = timeScale(scene, width);
  const lower = MARGIN.top + HEIGHT.load + HEIGHT.gap;
  const bottom = lower + HEIGHT.replicas + (LANES.length + 1) * HEIGHT.lane - 4;
  const live = scene.now < scene.to;
  const within = (at) => x(Math.max(scene.from, Math.min(scene.to, at)));
  const panel = (top, height, values, content) => {
    const y = scale(0, values.at(-1), top + height, top);
    return html`<rect class="future" x="${within(scene.now)}" y="${top}" width="${x(scene.to) - within(scene.now)}" height="${height}"/>
      ${values.map((value) => html`<path class="grid" d="M${MARGIN.left},${y(value)}H${x(scene.to)}"/>
        <text x="${MARGIN.left - 6}" y="${y(value) + 4}" text-anchor="end">${number(value)}</text>`)}
      ${content(pen(x, y))}${live ? html`<path class="now" d="M${x(scene.now)},${top}v${height}"/>` : ''}`;
  };
  return html`<svg class="plot" width="${width}" height="${bottom + HEIGHT.axis}" aria-hidden="true">
    ${panel(MARGIN.top, HEIGHT.load, ticks(1.05 * highest(scene, 'load', 'capacity', 'high'), 7), (draw) => loadAndCapacity(draw, scene))}
    ${panel(lower, HEIGHT.replicas, ticks(highest(scene, 'replicas'), 3), (draw) => filledStairs(draw, scene, 'replicas'))}
    <text class="title" y="${lower - 12}">Replicas</text>
    ${lanes(scene, x, lower + HEIGHT.replicas + HEIGHT.lane)}
    ${live ? html`<text class="title" x="${x(scene.now) - 6}" y="${MARGIN.top + 14}" text-anchor="end">Now</text>` : ''}
    ${timeTicks(scene, width).filter(([at]) => x(at) < width - 20).map(([at, text]) => html`<text x="${x(at)}" y="${bottom + 18}" text-anchor="middle">${text}</text>`)}
    ${marks(events.filter(({ at }) => seconds(at) >= scene.from && seconds(at) <= scene.to), x, width)}
    ${chosen ? html`<rect class="chosen" x="${within(chosen.from)}" y="${MARGIN.top}" width="${within(chosen.to) - within(chosen.from)}" height="${bottom - MARGIN.top}"/>` : ''}
    ${cursor ? html`<path class="event" d="M${x((cursor.from + cursor.to) / 2)},${MARGIN.top}V${bottom}"/>` : ''}</svg>`;
}

/** Returns the step under a pixel of the large chart. */
export const stepAt = (scene, width, pixel) => scene.steps.find((step) => timeScale(scene, width)(step.to) > pixel);

export function readout({ from, to, load, low, high, replicas, capacity, failedShare }, { spans }) {
  const range = Number.isFinite(low) ? ` expected (${number(low)} to ${number(high)})` : '';
  return [
    `${dayAndClock(from)}: ${Number.isFinite(load) ? rate(load) + range : 'load not known'}`,
    replicas === null ? 'replicas not known' : counted(Math.round(replicas), 'replica'),
    ...capacity === null ? [] : [`capacity ${number(capacity)}`],
    ...failedShare > 0 ? [`${percent(failedShare)} ${failing()}`] : [],
    ...new Set(spans.filter((span) => span.kind in MARKS && span.from < to && span.to >= from).map(({ kind }) => MARKS[kind][1])),
  ].join(', ');
}
