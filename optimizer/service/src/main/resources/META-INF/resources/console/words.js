// The sentences that explain an application. A page is the answer of GET /applications/{group}/{app}.

import { clock, counted, duration, html, level, number, percent, rate, rateUnit, seconds, unit } from './format.js';

const JUDGED_AFTER_SECONDS = 3600;
export const DAY_SECONDS = 86_400;

/** Word, tone and sign of each status. */
export const STATUS = {
  short: ['Short', 'bad', '!'],
  holding: ['Holding', 'warn', '‖'],
  growing: ['Growing', 'accent', '↑'],
  shrinking: ['Shrinking', 'accent', '↓'],
  steady: ['Steady', 'calm', '='],
  off: ['Off', 'calm', '○'],
};

/** The same for an application in order whose count the plan does not set. */
const MODE = {
  observe: ['Observing', 'calm', '◌'],
  assist: ['Assisting', 'calm', '⊥'],
};

const PAUSED = ['Paused', 'warn', '■'];

export function badge({ status, trouble, mode, paused }) {
  const [word, tone, sign] = (!trouble && (paused ? PAUSED : MODE[mode])) || STATUS[status];
  return html`<span class="badge ${tone}"><i aria-hidden="true">${sign}</i>${word}</span>`;
}

/** Each trouble: its few words in the list, its cause, the action, and how to take it. */
export const TROUBLE = {
  at_max: ['at its maximum', 'the load needs more than the maximum', 'Raise the maximum', 'Change it in the policy and its strategy block, in the labels, or as maxReplicas.'],
  no_room: ['cluster is full', 'the cluster has no room for more', 'Add a node', 'The waiting replicas then start by themselves.'],
  overloaded: ['load above capacity', 'the load is above their capacity', 'Watch', 'If no replicas come, the reason below names the limit.'],
  crash_loop: ['replicas crash', 'replicas fail when they start', 'Read their log', 'More replicas would fail too, so none are added.'],
  metrics_missing: ['load not measured', 'the load is not measured', 'Bring the metrics back', 'Check Prometheus and the exporter. If the load rises, add replicas by hand.'],
  in_doubt: ['metrics incomplete', 'the metrics are incomplete', 'Check the metrics', 'The reason below names the missing part.'],
  no_plan: ['no plan', 'the newest request got no plan', 'Read the reason below', 'If the load rises, add replicas by hand.'],
  refused: ['policy refused', 'its policy is refused', 'Correct the policy', 'Until then nothing scales it. If the load rises, add replicas by hand.'],
  not_asked: ['not evaluated', 'its policy is not evaluated any more', 'Check the agent', 'Is the agent, swarmctl or the controller running? Is the policy enabled, or does an update hang?'],
};

export const nameOf = ({ app, identity }) => identity?.name ?? app;

/** Tells an application from its namesakes: namespace, job and group, then its load. */
export function placeOf({ group, identity = {} }) {
  const place = [identity.namespace, identity.job, identity.task_group || group].filter(Boolean).join(' / ');
  return [place, identity.load, identity.load_matchers].filter(Boolean).join(' · ');
}

export const hasForecast = ({ ahead }) => ahead?.load.length > 0;

export const mostNeeded = ({ ahead }) => Math.max(0, ...ahead?.needed ?? []);

const sentence = (text) => `${text[0].toUpperCase()}${text.slice(1)}.`;

/** Every policy of Nomad has a maximum, so a request without one has not told it. */
export const knowsItsMaximum = ({ summary, request }) => summary.replicas.max > 0 || ['swarm', 'kubernetes'].includes(request?.check.source);

export const hasNoSlo = ({ summary, request }) => !summary.service_level && request && !request.overrides.service_level;

export const NO_LOAD = 'It is judged once a plan has read the load.';

/** What the counted share of a load is that spends the error budget. */
export const failing = () => (unit === 'items' ? 'of the items were late' : 'of the requests failed');

/** The step that the plan prepares for. */
function decisive({ ahead, replicas }) {
  const first = (seconds(replicas.next_at) - seconds(ahead.from)) / ahead.step_seconds;
  const later = ahead.load.slice(first);
  const peak = replicas.next > replicas.now ? first + later.indexOf(Math.max(...later)) : first;
  const most = mostNeeded({ ahead });
  const step = replicas.next < replicas.now || ahead.needed[peak] === most ? peak : ahead.needed.indexOf(most);
  return { at: seconds(ahead.from) + (step + 1) * ahead.step_seconds, load: ahead.load[step], high: ahead.high[step], needed: ahead.needed[step] };
}

/** The last sentence of a short reason, which says whether to act; none if all is in order. */
const advice = (brief) => brief?.replace(/\. Scal[a-z-]+ is paused.*/, '').match(/\. ([A-Z][^.]*)$/)?.[1];

export function headline(page) {
  const said = situation(page);
  const { paused } = page.summary;
  return paused && !said.includes(' is paused') ? `${said} ${sentence(paused.text)}` : said;
}

function situation({ summary, queue, measured_at: measured, short_reason: brief, reason }) {
  const { trouble, status, replicas: { now, next, next_at: at, max } } = summary;
  const running = counted(now, 'replica');
  if (trouble === 'at_max' && mostNeeded(summary) > max) {
    const { at: by, needed } = decisive(summary);
    return `${running} running, ${needed} needed${needed > summary.ahead.needed[0] ? ` by ${clock(by)}` : ''}: the maximum is ${max}.`;
  }
  if (trouble === 'metrics_missing' && measured) {
    return `Holding ${running}: the load has not been measured since ${clock(seconds(measured))}.`;
  }
  if (trouble === 'refused') {
    return `Holding ${running}, because ${reason}.`;
  }
  if (status === 'off') {
    return 'No replica is running, and none is planned.';
  }
  if (!trouble || (trouble === 'overloaded' && !queue && advice(brief))) {
    return sentence(brief);
  }
  const change = summary.mode === 'serve' ? `${running} now, ${next} at ${clock(seconds(at))}` : `${running} now, ${next} recommended`;
  if (queue && trouble === 'overloaded') {
    return `${next === now ? `${running} now` : change}: the backlog is ${counted(queue.backlog, 'item')}, and the oldest has waited ${duration(queue.wait_seconds)}.`;
  }
  const held = status === 'holding' ? `Holding ${running}` : `${running} running`;
  return `${next === now ? held : change}: ${trouble === 'overloaded' && summary.service_level?.replicas_look_full ? 'they look full, and may hide waiting requests' : TROUBLE[trouble][1]}.`;
}

/** The recent error at each judged horizon; its share is that of the mean load of the last hour. */
export function errors({ summary, accuracy }) {
  if (!hasForecast(summary)) {
    return [];
  }
  const hour = summary.past.load.slice(-Math.ceil(3600 / summary.past.step_seconds)).filter((load) => load !== null);
  const mean = hour.reduce((sum, load) => sum + load, 0) / hour.length;
  return accuracy.horizons.filter((at) => at.mean_absolute_error !== null).map((at) => ({
    ahead: duration(at.steps * summary.ahead.step_seconds),
    error: at.mean_absolute_error,
    share: at.mean_absolute_error / (unit === 'cpu' ? mean || 1 : Math.max(1, mean || 0)),
    coverage: at.coverage,
  }));
}

export function trust(page) {
  const far = errors(page).at(-1);
  if (!hasForecast(page.summary)) {
    const detail = page.summary.status === 'holding' ? 'It comes back with the next plan.' : 'The count follows the current signals.';
    return { answer: 'There is none', grade: 'There are none', detail, tone: 'calm' };
  }
  const { replicas, step_seconds: step } = page.summary.past;
  if (!far || replicas.filter((count) => count !== null).length * step < JUDGED_AFTER_SECONDS) {
    return { answer: 'Not known yet', grade: 'Not known yet', detail: 'It is judged after an hour of forecasts.', tone: 'calm' };
  }
  const detail = `Off by ${percent(far.share)} on average, ${far.ahead} ahead.`;
  const missed = 1 - (errors(page)[0].coverage ?? 1);
  if (far.share < 0.1 && missed <= 2 * (1 - page.accuracy.band_wanted)) {
    return { answer: 'Yes', grade: 'Good', detail, tone: 'good' };
  }
  return far.share < 0.25 ? { answer: 'With care', grade: 'Fair', detail, tone: 'warn' } : { answer: 'No', grade: 'Poor', detail, tone: 'bad' };
}

function working({ summary: { status, trouble, mode, paused }, observing, as_of: now, planned_at: planned, measured_at: measured }) {
  if (status === 'holding') {
    const effect = trouble === 'in_doubt' ? 'It adds replicas, but removes none.' : 'Your replicas stay as they are.';
    return [trouble === 'not_asked' || trouble === 'refused' ? 'No' : 'Partly', effect, 'warn'];
  }
  if (paused) {
    const still = paused.scale_up ? 'It still removes replicas.' : 'It still adds replicas.';
    return ['It is paused', `${sentence(paused.text)} ${paused.scale_up && paused.scale_down ? '' : still}`, 'warn'];
  }
  if (observing) {
    return ['It observes', 'Plans are recorded, and change no count.', 'calm'];
  }
  if (mode === 'assist') {
    return ['It assists', 'Plans set the minimum of your HPA, and the HPA the count.', 'calm'];
  }
  const age = (time) => duration(seconds(now) - seconds(time));
  return ['Yes', `Planned ${age(planned)} ago${measured ? `; the load is ${age(measured)} old` : ''}.`, 'good'];
}

/** Why there is no served share. */
export const whyUnknown = () => (unit === 'items'
  ? 'The series of the queue cannot tell which items are late. The reason of the plan says why.'
  : 'The capacity of a replica is a guess from its size. Set requests_per_second_per_replica.');

export const INSIDE = 'counted inside the replicas';

export const LOOKS_FULL = `The replicas look full. Requests are ${INSIDE}, so those that wait or are dropped do not show.`;

/** The served share, and whether it is measured. */
export function served({ served: share, measured, lost, lost_after_scale_down_tests: tested, latency, counted_inside: inside }) {
  if (!measured) {
    return `${level(share)} ${unit === 'cpu' ? 'of the work below the ceiling' : 'served'} (estimated)`;
  }
  if (unit === 'items') {
    return `${level(share)} in time, ${percent(lost / 100)} late for lack of workers`;
  }
  const timely = latency ? `, ${level(latency.kept)} within ${number(latency.ms)} ms` : '';
  const own = tested ? ` (${percent(tested / 100)} ${inside ? 'lost ' : ''}after the optimizer's own scale-down tests)` : '';
  return `${level(share)} good${timely}, ${inside ? INSIDE : `${percent(lost / 100)} lost for lack of replicas`}${own}`;
}

/** The time that a served share is known for, rounded down as in a reason. */
export function covered({ covered_seconds: length }) {
  const step = [3600, 60, 1].find((each) => length >= (each === 3600 ? 2 : 1) * each) ?? 1;
  return length >= 2 * DAY_SECONDS ? counted(Math.floor(length / DAY_SECONDS), 'day') : duration(length - length % step);
}

export const isWhole = (promise) => promise.covered_seconds >= promise.window_days * DAY_SECONDS;

/** Until its own share covers the window, the week in Prometheus says more. */
export const brokenLastWeek = (promise, week) => promise && !isWhole(promise) && week?.good !== null && week?.good < promise.promised;

function kept(page, { week, problem }) {
  const promise = page.summary.service_level;
  if (!promise) {
    return hasNoSlo(page) ? ['There is none', 'Set service_level in the policy.', 'calm'] : ['Not known', NO_LOAD, 'calm'];
  }
  if (promise.served === undefined) {
    return ['Not known', promise.replicas_look_full ? LOOKS_FULL : whyUnknown(), 'warn'];
  }
  const promised = `the SLO is ${level(promise.promised)} over ${counted(promise.window_days, 'day')}`;
  if (brokenLastWeek(promise, week)) {
    return ['Not in the last week', `${level(week.good)} good in Prometheus; ${promised}.`, 'bad'];
  }
  const detail = `In ${covered(promise)}: ${served(promise)}; ${promised}.${problem && !isWhole(promise) ? ' The last week cannot be read.' : ''}`;
  if (promise.error_budget_left < 0) {
    return [isWhole(promise) ? 'No' : 'Not so far', detail, 'bad'];
  }
  if (promise.covered_seconds < DAY_SECONDS) {
    return ['Too early to say', detail, 'calm'];
  }
  if (promise.counted_inside) {
    return ['As far as the replicas see', detail, 'calm'];
  }
  return isWhole(promise) ? ['Yes', detail, 'good'] : ['So far', detail, 'calm'];
}

const SHOW_WHEN = html`<button id="show-when" type="button" value="failures">Show when</button>`;

function action(page, week) {
  const { summary, observing, short_reason: brief } = page;
  const { trouble, status, paused, replicas: { now, max } } = summary;
  const needed = mostNeeded(summary);
  if (paused?.scale_up && !observing && (trouble === 'overloaded' || trouble === 'at_max') && (!max || now < max)) {
    return ['End the pause', 'The load needs more replicas, and none is added during the pause.', 'bad'];
  }
  if (trouble === 'metrics_missing' && !page.measured_at && page.reason.includes('check the load')) {
    return ['Check the load', 'It has not been measured yet. The reason below says why, and optimizer doctor lists the loads that Prometheus has.', 'warn'];
  }
  if (trouble === 'at_max' && needed > max) {
    const offer = html`<button id="see-it" type="button" value="${needed}">See it with ${needed}</button>`;
    return [TROUBLE.at_max[2], html`With ${max}, ${percent(1 - summary.ahead.served / 100)} of the load is not served. ${offer}`, 'bad'];
  }
  if (observing && trouble === 'overloaded') {
    return ['Check your current scaling', 'In observe mode the optimizer adds no replicas.', 'bad'];
  }
  if (trouble) {
    return [...TROUBLE[trouble].slice(2), STATUS[status][1]];
  }
  if (advice(brief)) {
    return [advice(brief), 'The reason below has the details.', 'warn'];
  }
  const promise = summary.service_level;
  if (brokenLastWeek(promise, week)) {
    return ['Look at the last week', 'Failed requests at its peaks mean too few replicas.', 'warn'];
  }
  if (promise?.error_budget_left < 0 && 2 * promise.lost_after_scale_down_tests >= promise.lost) {
    return ['Check the stated limit', 'A scale-down test towards it lost requests, so a replica serves less than the policy says.', 'warn'];
  }
  if (promise?.error_budget_left < 0) {
    return promise.measured && promise.served + promise.lost < promise.promised
      ? [`Look at the ${unit === 'items' ? 'late items' : 'bad requests'}`, html`They violated the SLO, and more replicas would not have helped. ${SHOW_WHEN}`, 'warn']
      : ['Nothing now', html`Later, look at the days on which load was not served. ${promise.measured ? SHOW_WHEN : ''}`, 'calm'];
  }
  if (summary.mode !== 'serve') {
    return ['Nothing now', observing ? 'It changes nothing until you set another mode.' : 'The card below says what would save replicas.', 'calm'];
  }
  if (paused) {
    return ['Nothing now', 'End the pause when it is no longer needed.', 'calm'];
  }
  if (!knowsItsMaximum(page)) {
    return ['Nothing', 'It may go up to the maximum of the policy, which is not known here.', 'good'];
  }
  return ['Nothing', max ? `It may go up to ${counted(max, 'replica')} by itself.` : 'It adds replicas without a maximum.', 'good'];
}

/** The four questions of an operator, each with answer, detail and tone. */
export function answers(page, read) {
  const { answer, detail, tone } = trust(page);
  return [
    ['Is it working?', ...working(page)],
    ['Is the SLO met?', ...kept(page, read)],
    ['Can I trust the forecast?', answer, detail, tone],
    ['What do I have to do?', ...action(page, read.week)],
  ];
}

/** The heading above the figures of a count. The next change of a plan may lie ahead, while the headline tells of now. */
export function question({ mode, replicas: { now, next, next_at: at } }) {
  return `Why ${counted(next, 'replica')}${mode === 'serve' && next !== now ? ` at ${clock(seconds(at))}` : ''}?`;
}

function limits(page, effect) {
  const { min, max } = page.summary.replicas;
  if (!knowsItsMaximum(page)) {
    return ['Your limits', 'Not known', `${min > 0 ? `at least ${min}; ` : ''}the request has no maximum`];
  }
  const range = (least, most) => (most ? `${least} to ${most}` : `${least} or more`);
  const asked = range(page.request?.min_replicas ?? min, page.request?.max_replicas ?? max);
  return ['Your limits', range(min, max), asked === range(min, max) ? effect : `${effect}; they apply now in place of ${asked}`];
}

/** The way from the load to the count. */
export function why(page) {
  const { summary, accuracy, startup_seconds: startup, startup_learned: learned } = page;
  const loadNow = ['Load now', page.load_now === null ? 'Not known' : number(page.load_now), rateUnit];
  const { at, load, high, needed } = decisive(summary);
  const { now, next, next_at: nextAt, min, max } = summary.replicas;
  if (summary.mode !== 'serve') {
    return [
      loadNow,
      ['One replica serves', number(summary.requests_per_second_per_replica), rateUnit],
      limits(page, 'replicas'),
      ['Recommended', next, `instead of the ${now} that run`],
    ];
  }
  const limited = Math.max(min, Math.min(needed, max || needed));
  const headroom = summary.service_level ? `, with headroom for ${level(summary.service_level.promised)}` : '';
  const paused = summary.paused?.[next > limited ? 'scale_down' : 'scale_up'];
  const detour = paused ? `because ${summary.paused.text}` : 'after the ramp, the prices and the safety rules';
  const timing = next > now ? `started ${duration(startup)} before${learned ? ', as learned' : ', as set or assumed'}` : 'as long as the load stays so';
  return [
    loadNow,
    [`Expected by ${clock(at)}`, number(load), `${rateUnit}; at most ${number(high)} in ${percent(accuracy.band_wanted)} of cases`],
    ['Needed', needed, `replicas of ${rate(summary.requests_per_second_per_replica)}${headroom}`],
    limits(page, limited === needed ? 'allow that' : `change that to ${limited}`),
    [`Replicas at ${clock(seconds(nextAt))}`, next, next === limited ? timing : detour],
  ];
}

/** Describes a rule such as "hpa:target=0.7". */
export function rule(name) {
  const busy = percent(Number(name.split('target=')[1]));
  return `${name.startsWith('hpa') ? 'Kubernetes’ HPA' : 'target-value'}, replicas ${busy} busy`;
}

/** The parts of a long reason, each on a labelled line. */
export const details = (parts) => parts.map(({ label, text }) => html`<p class="detail"><b>${label}</b> <span>${text}</span></p>`);

/** The short reason of a decision in the log, whose line already shows the change. */
export function decided({ error, short_reason: brief, reason }) {
  if (error === 'validation_failed') {
    return reason;
  }
  if (error) {
    return error === 'metrics_unavailable' ? 'load not measured, so nothing was changed' : 'no plan, so nothing was changed';
  }
  return brief.replace(/^(Scaling|Keeping) [^:]*: /, '');
}
