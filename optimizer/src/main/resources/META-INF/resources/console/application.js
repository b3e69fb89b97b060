// One application: its state, the reason for its count, and the accuracy of its forecasts.

import * as api from './api.js';
import { draw } from './charts.js';
import { ago, clock, counted, element, moment, number, percent } from './format.js';

const DECISIONS = 100;
const OBSERVED_POINTS = 240;
const STEPS_AHEAD = 40;
const LONGEST_SECONDS = 3600;

/** The limits that bind a plan, in words. Those that keep the count low are highlighted. */
const LIMITS = {
  min: ['Raised to the minimum (min).', 'quiet'],
  max: ['Limited by the maximum (max).', 'warn'],
  ramp_up: ['Limited by max_scale_up.', 'warn'],
  ramp_down: ['Kept higher by max_scale_down.', 'quiet'],
  budget: ['Limited by the budget.', 'warn'],
  terminal: ['Kept higher for the end of the plan.', 'quiet'],
};

let older;
let log = [];

/** The newest state of the shown application. A what-if starts from it. */
export let current;

/** Reads the data of one application. Parts that cannot be read are replaced by their error. */
export async function read(group, app) {
  const [serving, decisions] = await Promise.all([
    api.get(api.servingPath(group, app)),
    api.get('/decisions', { group, app, limit: DECISIONS }).catch((problem) => ({ decisions: [], problem })),
  ]);
  const outlook = await look(group, app, decisions.decisions[0]).catch((problem) => ({ problem }));
  return { group, app, serving, decisions, outlook };
}

/** Repeats the last request as a dry run, which records nothing. */
function look(group, app, last) {
  return api.post('/optimize', { explain: true, dry_run: true, tail: OBSERVED_POINTS }, request(group, app, last));
}

export function request(group, app, last) {
  const counts = last?.counts ?? { current: 1, pending: 0, min: 0, max: 0 };
  return {
    check: {
      name: last?.check.name ?? 'console',
      source: last?.check.source ?? '',
      group,
      metric_app_name: app,
      task: last?.task ?? '',
    },
    current_replicas: last?.answer?.desired ?? counts.current,
    min_replicas: counts.min,
    max_replicas: counts.max,
    cache_size: Math.min(LONGEST_SECONDS, STEPS_AHEAD * (last?.answer?.step_seconds ?? 15)),
  };
}

export async function readOlder() {
  const page = await api.get('/decisions', { group: current.group, app: current.app, limit: DECISIONS, after: older });
  log = [...log, ...page.decisions];
  older = page.next;
  showLog();
}

export function show(state) {
  const another = current?.group !== state.group || current?.app !== state.app;
  // Older pages that were asked for stay, below what is new.
  const newest = state.decisions.decisions;
  const known = new Set(newest.map((decision) => decision.decision_id));
  log = another ? newest : [...newest, ...log.filter((decision) => !known.has(decision.decision_id))];
  older = another || older === undefined ? state.decisions.next : older;
  current = state;
  document.getElementById('application-title').textContent = state.group ? `${state.app} in ${state.group}` : state.app;
  document.getElementById('application-note').textContent = asked(newest[0]);
  showHeadline(state.serving);
  showPromise(state.serving);
  document.getElementById('facts').replaceChildren(...facts(state.serving));
  document.getElementById('application-body').hidden = false;
  showLoad(state.outlook);
  showReplicas(state.outlook);
  showCapacity(state.outlook);
  showLog(state.decisions.problem);
}

function asked(last) {
  if (!last) {
    return '';
  }
  const { current, pending, min, max } = last.counts;
  const coming = pending ? `, ${pending} starting` : '';
  return `Check ${last.check.name}: ${current} running${coming}; allowed: ${min} ${max ? `to ${max}` : 'or more'}.`;
}

function showHeadline(serving) {
  const plan = serving.last_plan;
  document.getElementById('reason').textContent = plan ? plan.reason : '';
  document.getElementById('headline').replaceChildren(...(plan ? answered(serving, plan) : [element('span', { class: 'bad' }, 'No request has been answered yet.'), ...lastError(serving)]));
}

function answered(serving, plan) {
  const over = Date.parse(plan.valid_until) <= Date.now();
  const count = element('strong', {}, counted(serving.count_now ?? plan.desired.at(-1), 'replica'));
  const by = ` planned ${ago(plan.decided_at)} by ${serving.engine}. `;
  const troubles = [
    serving.fallback?.active && `Fallback: ${serving.fallback.reason}. `,
    over && `The plan ended at ${moment(plan.valid_until)}, and no new one was requested: check the agent and its plugin. `,
  ];
  const bad = troubles.filter(Boolean).map((text) => element('span', { class: 'bad' }, text));
  return [count, by, ...bad, ...lastError(serving), over ? '' : `Valid until ${clock(plan.valid_until)}.`];
}

/** The promised service level and its error budget; nothing if none is promised. */
function showPromise({ service_level: promise }) {
  const line = document.getElementById('promise');
  line.hidden = !promise;
  if (!promise) {
    return;
  }
  const left = Math.max(0, promise.error_budget_left);
  line.replaceChildren(
    `${share(promise.served)} served in ${counted(promise.window_days, 'day')} (promised ${share(promise.promised)}); ${left > 0 ? percent(left) : 'nothing'} of the error budget left `,
    element('meter', { 'aria-label': 'Error budget left', min: 0, max: 1, low: 0.1, high: 0.3, optimum: 1, value: left }),
    promise.learning ? ' Still learning: less than two days of load are known.' : '',
  );
}

/** Shares near 100 % keep the digits in which they differ: 99.94 %, 99.987 %. */
const share = (value) => `${Number(value.toFixed(3))} %`;

/** The names of all series that are missing, in brackets at the end, are for the log. */
function withoutSeries(message) {
  return message.replace(/ \([^()]*\)$/, '');
}

/** An error is shown until a later request has an answer. */
function lastError({ last_error: error, last_plan: plan }) {
  const open = error && (!plan || Date.parse(error.at) > Date.parse(plan.decided_at));
  return open ? [element('span', { class: 'bad' }, ` The newest request, at ${moment(error.at)}, failed: ${withoutSeries(error.message)}. `)] : [];
}

function facts(serving) {
  const { horizons, band_wanted: wanted } = serving.accuracy;
  const near = horizons.find((at) => at.horizon === '1');
  const far = horizons.find((at) => at.horizon === 'plan');
  const why = (key) => serving.unknown?.[key];
  const judged = (at) => errors(at) ?? why(`accuracy.horizons[${at?.horizon}]`);
  const entries = [
    ['Kind of load', serving.regime],
    ['Drift', serving.drift.score === null ? why('drift.score') : `${number(serving.drift.score)} (0: same error as when fitted, 0.5: twice the error)`],
    ['Forecast error, next step', judged(near)],
    ['Forecast error, end of the plan', judged(far)],
    ['Load under the upper band', typeof near?.coverage === 'number' ? `in ${percent(near.coverage)} of the steps, target ${percent(wanted)}` : 'not known yet'],
    ['Forecast by', serving.forecast_model && `${serving.forecast_model.name}: ${serving.forecast_model.reason}`],
    ['One replica serves', serving.replica && `${number(serving.replica.requests_per_second)} requests/s`],
    ['Series missing', serving.series && (serving.series.absent.join(', ') || 'none')],
    ['Engine chosen by', serving.route],
    ['Host signal', serving.host_signal ? serving.host_signal.reason ?? 'not raised' : why('host_signal')],
    ['Shadow engines', serving.shadows.map((shadow) => `${shadow.engine}: ${shadow.desired ? shadow.desired[0] : shadow.reason}`).join(', ') || 'none'],
    ['Last error', serving.last_error ? `${moment(serving.last_error.at)} ${withoutSeries(serving.last_error.message)}` : 'none'],
  ];
  return entries.map(([term, text]) => element('div', {}, element('dt', {}, term), element('dd', {}, text || undefined)));
}

function errors(at) {
  if (!at || at.mean_absolute_error === null) {
    return undefined;
  }
  const bias = at.bias > 0 ? 'too high' : 'too low';
  return `±${number(at.mean_absolute_error)} requests/s, on average ${number(Math.abs(at.bias))} ${bias}; MASE ${number(at.mase)}`;
}

function showLoad(outlook) {
  const explanation = outlook.explanation;
  if (!explanation?.observed_tail) {
    draw('load-chart', nothing(outlook));
    return;
  }
  const step = outlook.step_seconds;
  const end = Date.parse(explanation.observed_until) / 1000;
  const observed = explanation.observed_tail;
  const mean = explanation.forecast_mean;
  const times = [...observed, ...mean].map((value, i) => end + (i - observed.length + 1) * step);
  const past = (values) => [...values, ...mean.map(() => null)];
  const ahead = (values) => [...observed.map(() => null), ...values];
  draw('load-chart', {
    label: `Measured ${number(observed.at(-1))} requests per second now; forecast ${number(Math.min(...mean))} to ${number(Math.max(...mean))} until ${clock(times.at(-1) * 1000)}, upper band up to ${number(Math.max(...explanation.forecast_upper))}`,
    times,
    lines: [
      { label: 'Measured', values: past(observed), colour: 'observed' },
      { label: 'Forecast', values: ahead(mean), colour: 'forecast' },
      { label: 'Upper band', values: ahead(explanation.forecast_upper), colour: 'forecast', dash: [4, 4] },
    ],
    band: [3, 2],
    now: end,
  });
}

function showReplicas(outlook) {
  const past = log.filter((decision) => decision.answer).reverse();
  const plan = outlook.explanation?.plan.raw ?? [];
  if (past.length + plan.length === 0) {
    draw('replica-chart', nothing(outlook));
    return;
  }
  const now = Math.round(Date.now() / 1000);
  const ahead = steps(plan, now, outlook.step_seconds);
  // The last answer is valid until now.
  const held = (values) => [...values, ...values.slice(-1), ...ahead.counts.map(() => null)];
  draw('replica-chart', {
    label: `${past.length} decisions, the last one ${past.at(-1)?.answer.desired ?? 'none'} replicas; planned ahead ${plan.length ? `${Math.min(...plan)} to ${Math.max(...plan)}` : 'nothing'}`,
    times: [...past.map((decision) => Date.parse(decision.time) / 1000), ...(past.length ? [now] : []), ...ahead.times],
    lines: [
      { label: 'Running', values: held(past.map((decision) => decision.counts.current)), colour: 'observed', steps: true },
      { label: 'Requested', values: held(past.map((decision) => decision.answer.desired)), colour: 'answered', steps: true },
      { label: 'Planned', values: [...past.map(() => null), ...(past.length ? [null] : []), ...ahead.counts], colour: 'planned', steps: true },
    ],
    now,
  });
}

/** Returns the points of a step line: one for each count, and one for the end of the last step. */
export function steps(counts, from, stepSeconds) {
  const closed = [...counts, ...counts.slice(-1)];
  return { times: closed.map((count, i) => from + i * stepSeconds), counts: closed };
}

function showCapacity(outlook) {
  const explanation = outlook.explanation;
  if (!explanation?.demand) {
    draw('capacity-chart', nothing(outlook));
    return;
  }
  const now = Math.round(Date.now() / 1000);
  const length = explanation.demand.length;
  // Demand is shown in requests per second, unless a request takes no measurable work.
  const { capacity: units, requests_per_second: rate } = explanation.replica;
  const perUnit = Number.isFinite(rate) ? rate / units : 1;
  const unit = Number.isFinite(rate) ? 'requests per second' : 'demand units';
  document.getElementById('capacity-unit').textContent = unit;
  const demand = explanation.demand.map((value) => value * perUnit);
  const coverage = explanation.coverage.map((value) => value * perUnit);
  const capacity = steps(explanation.plan.raw.slice(0, length).map((count) => count * units * perUnit), now, outlook.step_seconds);
  draw('capacity-chart', {
    label: `Expected load up to ${number(Math.max(...demand))}, planned capacity up to ${number(Math.max(...capacity.counts))} ${unit}`,
    times: Array.from({ length: length + 1 }, (unused, i) => now + i * outlook.step_seconds),
    lines: [
      { label: 'Expected load', values: [...demand, null], colour: 'forecast' },
      { label: '90 % quantile', values: [...coverage, null], colour: 'forecast', dash: [4, 4] },
      { label: 'Planned capacity', values: Array.from({ length: length + 1 }, (unused, i) => capacity.counts[i] ?? null), colour: 'planned', steps: true },
    ],
  });
}

function nothing(outlook) {
  const message = outlook.problem ? `No chart: ${outlook.problem.message}.` : 'No chart: this engine does not read the load.';
  return { label: message, message };
}

function showLog(problem) {
  const rows = document.getElementById('decision-rows');
  const ids = log.map((decision) => decision.decision_id).join();
  if (rows.dataset.ids !== ids) {
    rows.dataset.ids = ids;
    rows.replaceChildren(...log.map(decisionRow));
  }
  document.getElementById('decisions-note').textContent = problem ? `The decision log cannot be read: ${problem.message}.` : log.length === 0 ? 'None yet.' : '';
  document.getElementById('more-decisions').hidden = older === undefined;
}

function decisionRow(decision) {
  const answer = decision.answer;
  const arrow = { up: '↑', down: '↓', none: '=' }[decision.direction];
  const count = answer ? `${decision.counts.current} ${arrow} ${answer.desired}` : `${decision.counts.current}, no answer`;
  const why = element('td', { class: decision.error || answer?.fallback ? 'why bad' : 'why' }, decision.error ? `${decision.error}: ${decision.reason}` : decision.reason);
  for (const limit of answer?.limits ?? []) {
    const [text, kind] = LIMITS[limit] ?? [limit === 'none' ? '' : `Bound by ${limit}.`, 'quiet'];
    why.append(element('span', { class: kind }, text && ` ${text}`));
  }
  return element(
    'tr',
    { id: decision.decision_id },
    element('td', { class: 'number', title: decision.time }, moment(decision.time)),
    element('td', { class: 'number' }, count),
    element('td', {}, decision.engine.name),
    why,
  );
}
