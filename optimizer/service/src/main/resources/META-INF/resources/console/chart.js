// Load against capacity as SVG: small in the list, large with axes on the page. The style sheet has the colours.

import { clock, counted, html, number, rate, seconds } from './format.js';

const MARGIN = { left: 48, right: 4, top: 24 };
const HEIGHT = { load: 300, gap: 36, replicas: 64, axis: 24 };
const LETTER_WIDTH = 7;

/** Turns the arrays of a past or a plan into one object for each step. */
function stepsOf(series, each) {
  return (series?.replicas ?? []).map((replicas, i) => {
    const from = seconds(series.from) + i * series.step_seconds;
    const capacity = replicas === null || each === null ? null : replicas * (series.requests_per_second_per_replica?.[i] ?? each);
    return { from, to: from + series.step_seconds, replicas, capacity, load: series.load[i], low: series.low?.[i], high: series.high?.[i] };
  });
}

/** The steps from some seconds before now to the end of the plan. */
export function sceneOf(summary, now, back, whatIf) {
  const each = summary.requests_per_second_per_replica;
  const ahead = stepsOf(summary.ahead, each);
  const split = ahead[0]?.from ?? now;
  const from = now - back;
  const to = Math.max(now + back / 20, ahead.at(-1)?.to ?? 0);
  const past = stepsOf(summary.past, each)
    .filter((step) => step.from >= from && step.from < split)
    .map((step) => ({ ...step, to: Math.min(step.to, split) }));
  const tried = stepsOf(whatIf, each).filter((step) => step.to <= to);
  // Where requests are counted, load above the capacity is often served, as in a probe.
  const marksExcess = !summary.service_level?.measured || summary.status === 'short';
  return { from, now, to, past, ahead, tried, marksExcess, steps: [...past, ...ahead] };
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
  return [
    filledStairs(draw, scene, 'capacity'),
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
  const step = 60 * ([10, 30, 60, 120, 180, 360].find((minutes) => (to - from) / (60 * minutes) < width / 90) ?? 720);
  const offset = 60 * new Date(from * 1000).getTimezoneOffset();
  const first = Math.ceil((from - offset) / step) * step + offset;
  return Array.from({ length: Math.ceil((to - first) / step) }, (_, i) => first + i * step);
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

export function large(scene, events, width, cursor) {
  const x = timeScale(scene, width);
  const lower = MARGIN.top + HEIGHT.load + HEIGHT.gap;
  const bottom = lower + HEIGHT.replicas;
  const panel = (top, height, values, content) => {
    const y = scale(0, values.at(-1), top + height, top);
    return html`<rect class="future" x="${x(scene.now)}" y="${top}" width="${x(scene.to) - x(scene.now)}" height="${height}"/>
      ${values.map((value) => html`<path class="grid" d="M${MARGIN.left},${y(value)}H${x(scene.to)}"/>
        <text x="${MARGIN.left - 6}" y="${y(value) + 4}" text-anchor="end">${number(value)}</text>`)}
      ${content(pen(x, y))}<path class="now" d="M${x(scene.now)},${top}v${height}"/>`;
  };
  return html`<svg class="plot" width="${width}" height="${bottom + HEIGHT.axis}" aria-hidden="true">
    ${panel(MARGIN.top, HEIGHT.load, ticks(1.05 * highest(scene, 'load', 'capacity', 'high'), 7), (draw) => loadAndCapacity(draw, scene))}
    ${panel(lower, HEIGHT.replicas, ticks(highest(scene, 'replicas'), 3), (draw) => filledStairs(draw, scene, 'replicas'))}
    <text class="title" y="${lower - 12}">Replicas</text>
    <text class="title" x="${x(scene.now) - 6}" y="${MARGIN.top + 14}" text-anchor="end">Now</text>
    ${timeTicks(scene, width).filter((at) => x(at) < width - 20).map((at) => html`<text x="${x(at)}" y="${bottom + 18}" text-anchor="middle">${clock(at)}</text>`)}
    ${marks(events.filter(({ at }) => seconds(at) >= scene.from), x, width)}
    ${cursor ? html`<path class="event" d="M${x((cursor.from + cursor.to) / 2)},${MARGIN.top}V${bottom}"/>` : ''}</svg>`;
}

/** Returns the step under a pixel of the large chart. */
export const stepAt = (scene, width, pixel) => scene.steps.find((step) => timeScale(scene, width)(step.to) > pixel);

export function readout({ from, load, low, high, replicas, capacity }) {
  const range = Number.isFinite(low) ? ` expected (${number(low)} to ${number(high)})` : '';
  return [
    `${clock(from)}: ${Number.isFinite(load) ? rate(load) + range : 'load not known'}`,
    replicas === null ? 'replicas not known' : counted(Math.round(replicas), 'replica'),
    ...capacity === null ? [] : [`capacity ${number(capacity)}`],
  ].join(', ');
}
