// What if: a dry run of the last request with other limits or prices.

import * as api from './api.js';
import * as application from './application.js';
import { draw } from './charts.js';
import { clock, element, number } from './format.js';

const COUNTS = [
  ['current_replicas', 'Running now'],
  ['min_replicas', 'Minimum replicas'],
  ['max_replicas', 'Maximum replicas (0: no limit)'],
  ['cache_size', 'Length of the plan, seconds'],
];
const MEANING = {
  service_level: 'promised share of the load, percent; 0: prices decide',
  service_level_window_days: 'days over which this share is measured',
  sla_soft: 'cost of a demand unit that is not served, first part',
  sla_hard: 'cost of each further demand unit that is not served',
  soft_fraction: 'share of the demand in the first part',
  startup_cost: 'cost of starting a replica',
  shutdown_cost: 'cost of stopping a replica',
  carry_cost: 'cost of a demand unit that waits for one step',
  max_scale_up: 'most replicas added per step',
  max_scale_down: 'most replicas removed per step',
  startup_delay: 'steps until a new replica serves',
  plan_lookahead_seconds: 'minimum length of the plan',
  budget_scope: 'rate: budget per hour, horizon: for the whole plan',
  time_discount: 'weight of a step relative to the step before',
  risk_aware: 'false: plan for the mean forecast',
  risk: 'mean, band or expected',
  forecast_quantile: 'quantile of the upper band',
  cost_budget_per_hour: 'most that all replicas may cost',
  two_stream: 'plan the queue separately',
  requests_per_second_per_replica: 'requests per second that a replica serves',
  latency_ms: 'milliseconds within which 95 % of the answers must come',
  capacity_per_replica: 'capacity of a replica in demand units',
  milp_time_limit_ms: 'time limit of the solver',
};
const COSTS = [
  ['replica_cost', 'Replicas'],
  ['expected_shortfall', 'Shortfall (demand units)'],
  ['backlog_carry_cost', 'Queued work'],
  ['scale_event_cost', 'Starts and stops'],
];

/** Builds the fields for the application that is shown. */
export function offer(state) {
  const asked = application.request(state.group, state.app, state.decisions.decisions[0]);
  const counts = COUNTS.map(([key, label]) => field(`count.${key}`, label, { type: 'number', min: 0, step: 1, value: asked[key] }));
  document.getElementById('what-if-counts').replaceChildren(...counts, engineField(state));
  const parameters = Object.entries(state.outlook.explanation?.parameters ?? {});
  document.getElementById('what-if-parameters').replaceChildren(
    ...parameters.map(([key, { value, origin }]) => field(`parameter.${key}`, [key, MEANING[key]], { placeholder: `${value ?? 'unset'} (${origin})`, autocomplete: 'off' })),
  );
  clear();
}

function clear() {
  document.getElementById('what-if-result').replaceChildren();
  document.getElementById('what-if-steps').replaceChildren();
  document.getElementById('what-if-figure').hidden = true;
}

/** Updates the counts that the user has not changed. */
export function follow(state) {
  const asked = application.request(state.group, state.app, state.decisions.decisions[0]);
  for (const [key] of COUNTS) {
    const input = document.querySelector(`[name="count.${key}"]`);
    if (input.value === input.defaultValue) {
      input.value = input.defaultValue = asked[key];
    }
  }
}

function field(name, label, attributes) {
  const [title, meaning] = [label].flat();
  return element('label', {}, title, meaning ? element('small', {}, meaning) : '', element('input', { name, ...attributes }));
}

function engineField(state) {
  const names = [...new Set([state.serving.engine, ...state.engines])].filter(Boolean);
  return element('label', {}, 'Engine', element('select', { name: 'engine' }, ...names.map((name) => element('option', { value: name }, name))));
}

/** Shows the changed plan beside the current one. */
export async function plan(form) {
  const result = document.getElementById('what-if-result');
  const state = application.current;
  const base = application.request(state.group, state.app, state.decisions.decisions[0]);
  const query = { explain: true, dry_run: true };
  try {
    const [usual, changed] = await Promise.all([api.post('/optimize', query, base), api.post('/optimize', query, { ...base, ...changes(form) })]);
    result.replaceChildren(element('p', {}, changed.reason), costs(usual, changed));
    compare(usual, changed);
  } catch (problem) {
    clear();
    const lines = problem.violations?.map((violation) => element('li', {}, `${violation.field} ${violation.message}`)) ?? [];
    result.replaceChildren(element('p', { class: 'problem' }, `Not planned: ${problem.message}.`), element('ul', {}, ...lines));
  }
}

function changes(form) {
  const body = { overrides: {} };
  for (const [name, text] of new FormData(form)) {
    const [kind, key] = name.split('.');
    if (text.trim() === '') {
      continue;
    }
    if (kind === 'count') {
      body[key] = Number(text);
    } else if (kind === 'parameter') {
      body.overrides[key] = plain(text.trim());
    } else {
      body.engine = text;
    }
  }
  return body;
}

function plain(text) {
  if (text === 'true' || text === 'false') {
    return text === 'true';
  }
  return Number.isNaN(Number(text)) ? text : Number(text);
}

function costs(usual, changed) {
  const rows = COSTS.map(([key, label]) => [label, number(usual.cost_breakdown?.[key]), number(changed.cost_breakdown?.[key])]);
  return table(['Cost of the plan', 'Current', 'Changed'], rows);
}

function compare(usual, changed) {
  const now = Math.round(Date.now() / 1000);
  const length = Math.max(usual.desired.length, changed.desired.length);
  const [as, whatIf] = [usual, changed].map((plan) => application.steps(Array.from({ length }, (unused, i) => plan.desired[i] ?? null), now, changed.step_seconds));
  document.getElementById('what-if-figure').hidden = false;
  draw('what-if-chart', {
    label: `Current plan ${Math.min(...usual.desired)} to ${Math.max(...usual.desired)} replicas, changed plan ${Math.min(...changed.desired)} to ${Math.max(...changed.desired)}`,
    times: as.times,
    lines: [
      { label: 'Current', values: as.counts, colour: 'observed', steps: true },
      { label: 'Changed', values: whatIf.counts, colour: 'planned', steps: true },
    ],
  });
  const changes = as.times.slice(0, -1).map((time, i) => [clock(time * 1000), as.counts[i], whatIf.counts[i]]).filter(([, usually, then], i) => i === 0 || usually !== as.counts[i - 1] || then !== whatIf.counts[i - 1]);
  document.getElementById('what-if-steps').replaceChildren(table(['From', 'Current', 'Changed'], changes.map(([time, ...counts]) => [time, ...counts.map(number)])));
}

function table(head, rows) {
  return element(
    'table',
    {},
    element('thead', {}, element('tr', {}, ...head.map((text) => element('th', { scope: 'col' }, text)))),
    element('tbody', {}, ...rows.map((cells) => element('tr', {}, ...cells.map((text, i) => element('td', { class: i > 0 && 'number' }, text))))),
  );
}
