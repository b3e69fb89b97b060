// Plans the newest request again with other values, as a dry run.

import * as api from './api.js';
import { duration, element, html, level, number, onButton, render } from './format.js';
import { hasForecast, knowsItsMaximum, mostNeeded } from './words.js';

const MOVING_MILLIS = 150;
const RESET = html`<button id="reset" type="button" value="reset">Reset</button>`;

let page;
let sliders = [];
/** The values that the user has changed, by their key in a strategy block. */
let changed = {};
let tried;
let redraw;
let turn = 0;

/** Returns the plan with the changed values, if there are any. */
export const plan = () => tried;

/** About a hundred counts from 0 to the top. */
const counts = (top) => Array.from({ length: 101 }, (_, i) => Math.round(i * top / 100));

const noMaximum = () => (knowsItsMaximum(page) ? 'none' : 'not known');

function slidersOf({ summary, request, startup_seconds: startup }) {
  const step = summary.ahead.step_seconds;
  const top = Math.min(100_000, Math.max(10, 2 * request.max_replicas, 2 * mostNeeded(summary), 2 * summary.replicas.now));
  const slider = (key, name, now, offered, text) => ({
    key, name, now, text, values: [...new Set([now, changed[key] ?? now, ...offered])].sort((one, other) => one - other),
  });
  const delays = [0, 15, 30, 60, 120, 180, 300, 600].map((length) => step * Math.min(120, Math.ceil(length / step)));
  return [
    slider('min', 'Minimum', request.min_replicas, counts(top), String),
    slider('max', 'Maximum', request.max_replicas || Infinity, counts(top).filter(Boolean), (max) => (max < Infinity ? max : noMaximum())),
    slider('service_level', 'Service level', summary.service_level?.promised ?? 0, [95, 99, 99.5, 99.9, 99.95, 99.99], (value) => (value ? level(value) : 'none')),
    slider('startup_delay', 'Startup time', startup, delays, duration),
  ];
}

function offer() {
  sliders = hasForecast(page.summary) ? slidersOf(page) : [];
  render('sliders', sliders.map(({ key, name, values }) => html`
    <label for="try-${key}">${name} <b id="value-${key}"></b></label><input id="try-${key}" name="${key}" type="range" max="${values.length - 1}">`));
  showValues();
}

function showValues() {
  for (const { key, now, values, text } of sliders) {
    const value = changed[key] ?? now;
    element(`try-${key}`).value = values.indexOf(value);
    element(`try-${key}`).ariaValueText = text(value);
    element(`value-${key}`).textContent = text(value);
  }
}

export function follow(newest, another) {
  page = newest;
  if (another || !hasForecast(page.summary)) {
    changed = {};
  }
  if (Object.keys(changed).length === 0) {
    offer();
  }
  ask();
}

export function tryMaximum(max) {
  changed = { max };
  offer();
  ask();
}

/** Writes seconds as a policy does. */
const written = (length) => (length > 0 && length % 60 === 0 ? `${length / 60}m` : `${length}s`);

function changedRequest() {
  const { request } = page;
  return {
    ...request,
    min_replicas: changed.min ?? request.min_replicas,
    max_replicas: changed.max ?? request.max_replicas,
    overrides: {
      ...request.overrides,
      min_replicas: changed.min ?? request.overrides.min_replicas,
      max_replicas: changed.max ?? request.overrides.max_replicas,
      service_level: changed.service_level ?? request.overrides.service_level,
      startup_delay: 'startup_delay' in changed ? written(changed.startup_delay) : request.overrides.startup_delay,
    },
  };
}

const LABELS = { min: 'min_replicas', max: 'max_replicas' };

const onSwarm = () => page.request.check.source === 'swarm';

const FIELDS = { min: 'minReplicas', max: 'maxReplicas', service_level: 'load.serviceLevel' };

const onKubernetes = () => page.request.check.source === 'kubernetes';

/** @param {[string, string | number]} setting */
function line([key, given]) {
  const value = key === 'startup_delay' ? written(given) : given;
  if (onKubernetes()) return `${FIELDS[key] ?? `load.parameters.${LABELS[key] ?? key}`}: ${value}`;
  return onSwarm() ? `swarmctl.${LABELS[key] ?? key}: "${value}"` : `${key} = ${JSON.stringify(value)}`;
}

const lines = () => Object.entries(changed).map(line).join('\n');

function place() {
  if (onKubernetes()) return 'For the spec of the ProductifyAutoscaler';
  const limits = 'min' in changed || 'max' in changed ? '; the limits also for the policy' : '';
  return onSwarm() ? 'For deploy.labels of the service' : `For the strategy block${limits}`;
}

/** Says what the figures of a plan do not show at a glance. */
function verdict(ahead, steps) {
  const { ahead: current, replicas, service_level: promise } = page.summary;
  const promised = changed.service_level ?? promise?.promised;
  const max = changed.max ?? replicas.max;
  const needed = mostNeeded({ ahead });
  const cause = max && needed > max ? `: the load needs ${needed} replicas, and the maximum is ${max}` : '';
  const same = ahead.replicas.slice(0, steps).every((count, step) => count === current.replicas[step]);
  return html`${!page.queue && ahead.served < promised ? html`<p class="bad">This plan misses the SLO of ${level(promised)}${cause}.</p>` : ''}
    ${same ? html`<p>The plan stays the same. At this load the change is worth less than a replica, or a limit or a pause holds the count.</p>` : ''}`;
}

function result(ahead) {
  const current = page.summary.ahead;
  // Another startup time changes the length of the plan.
  const steps = Math.min(ahead.replicas.length, current.replicas.length);
  const hours = ({ replicas }) => number(replicas.slice(0, steps).reduce((sum, count) => sum + count) * ahead.step_seconds / 3600);
  // The backlog of a queue takes the items above the capacity.
  const served = page.queue ? '' : `, ${level(ahead.served)} served (now ${level(current.served)})`;
  return html`<p><b class="tried">Next ${duration(steps * ahead.step_seconds)}:</b> ${hours(ahead)} replica-hours (now ${hours(current)})${served}.</p>
    ${verdict(ahead, steps)}
    <p class="quiet">${place()}:</p><pre id="lines">${lines()}</pre>
    <div><button id="copy" type="button" value="copy">Copy</button> ${RESET}</div>`;
}

const notPlanned = (why) => html`<p class="bad">Not planned: ${why}.</p><div>${RESET}</div>`;

async function ask() {
  const mine = ++turn;
  let ahead;
  let shown = html`<p class="quiet">${sliders.length > 0 ? 'Move a value, and the chart shows the plan for it. No count changes.' : 'This needs a forecast.'}</p>`;
  const [min, max] = ['min', 'max'].map((key) => changed[key] ?? sliders.find((slider) => slider.key === key)?.now);
  if (min > max) {
    shown = notPlanned(`the minimum of ${min} is above the maximum of ${max}`);
  } else if (Object.keys(changed).length > 0) {
    try {
      const answer = await api.post('/optimize', { dry_run: true }, changedRequest());
      ahead = hasForecast(answer) ? answer.ahead : undefined;
      shown = ahead ? result(ahead) : notPlanned(answer.reason);
    } catch (problem) {
      const mistakes = problem.violations?.map(({ field, message }) => `${field} ${message}`).join('; ');
      shown = notPlanned(mistakes || problem.message);
    }
  }
  if (mine === turn) {
    tried = ahead;
    render('what-if-result', shown);
    redraw();
  }
}

/** Selects the lines too, because a page without TLS has no clipboard. */
function copy() {
  getSelection().selectAllChildren(element('lines'));
  navigator.clipboard?.writeText(lines());
}

export function listen(draw) {
  let moving;
  redraw = draw;
  element('sliders').addEventListener('input', ({ target }) => {
    const { key, now, values } = sliders.find((slider) => slider.key === target.name);
    changed[key] = values[target.value];
    if (changed[key] === now) {
      delete changed[key];
    }
    showValues();
    clearTimeout(moving);
    moving = setTimeout(ask, MOVING_MILLIS);
  });
  onButton('what-if-result', (action) => (action === 'copy' ? copy() : follow(page, true)));
}
