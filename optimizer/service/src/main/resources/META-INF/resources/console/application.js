// The page of one application: the sentence, the four answers, the chart, then the numbers.

import * as api from './api.js';
import * as assist from './assist.js';
import * as capacity from './capacity.js';
import * as cpu from './cpu.js';
import { bar, chooseUnit, counted, duration, element, figure, html, level, number, onButton, percent, rate, rateUnit, render, seconds, unit } from './format.js';
import * as model from './model.js';
import * as observation from './observation.js';
import * as picture from './picture.js';
import * as queue from './queue.js';
import * as recording from './recording.js';
import * as size from './size.js';
import * as week from './week.js';
import * as whatIf from './what-if.js';
import * as words from './words.js';

const HOUR = 3600;
const DAY = 24 * HOUR;

const WORDS = {
  requests: { excess: 'Above the capacity', promise: 'load is served' },
  items: { excess: 'Adds to the backlog', promise: 'items are done in time' },
  cpu: { excess: 'Above the ceiling', promise: 'work stays below the ceiling' },
};

let page;

export const read = (application) => api.get(`/applications${api.pathOf(application)}`);

export function show(newest) {
  const another = !page || api.pathOf(page.summary) !== api.pathOf(newest.summary);
  page = newest;
  chooseUnit(page);
  element('unit').textContent = rateUnit;
  element('excess').textContent = WORDS[unit].excess;
  const { summary } = page;
  render('headline', html`<nav><a id="to-overview" href="#/">Applications</a> / ${words.placeOf(summary) && `${words.placeOf(summary)} /`} <b>${words.nameOf(summary)}</b>
    ${words.badge(summary)}</nav><h1>${words.headline(page)}</h1>`);
  showEvidence();
  render('observation', page.assist && !page.observing ? assist.card(page.assist) : observation.card(page));
  render('why', html`<h2>${words.question(summary)}</h2>
    ${words.hasForecast(summary) && summary.requests_per_second_per_replica ? html`<dl>${words.why(page).map(figure)}</dl>` : ''}
    <section id="reason" class="quiet"><h3>The newest decision</h3>${words.details(page.reason_details)}</section>`);
  render('capacity', page.advice ? html`${replicaCard(page)}${capacity.advice(page.advice)}` : replicaCard(page));
  render('compared', html`<h2>Is it worth it?</h2>${page.queue ? queue.compared : page.model ? model.compared : compared(page)}`);
  render('accuracy', html`<h2>How good are the forecasts?</h2>${accuracy()}`);
  element('picture').hidden = !summary.past;
  element('not-recorded').hidden = page.recorded;
  if (another) {
    render('recorded', '');
  }
  whatIf.follow(page, another);
  picture.follow(page, another);
}

function showEvidence() {
  const read = week.follow(page.summary, showEvidence);
  render('answers', words.answers(page, read).map(figure));
  render('budget', html`<h2>Error budget</h2>${budget(page, read)}`);
  render('week', week.card(read, page.summary.service_level?.promised));
  // The week comes first, because both share a limit on the queries.
  render('size', read.week ? size.card(size.follow(page.summary, showEvidence)) : '');
}

function replicaCard(shown) {
  if (shown.model) {
    return model.card(shown);
  }
  if (shown.cpu) {
    return cpu.card(shown.cpu);
  }
  if (shown.summary.service_level?.counted_inside && !shown.capacity?.probed) {
    return capacity.countedInside(shown.capacity);
  }
  return shown.queue ? queue.card(shown) : capacity.card(shown.capacity, shown.summary.service_level?.promised, shown.timed);
}

function budgetLeft(promise, { week: last, problem }) {
  const left = promise.error_budget_left;
  if (words.brokenLastWeek(promise, last)) {
    return html`<p class="value">Used up</p>${bar(0, 'warn')}<p>In the last week, ${level(last.good)} were good.</p>`;
  }
  if (left > 0 && problem && !words.isWhole(promise)) {
    return html`<p class="value">Not known</p><p>The last week cannot be read.</p>`;
  }
  return html`<p class="value">${left > 0 ? `${percent(left)} left` : 'Used up'}</p>${bar(left, left < 0.25 ? 'warn' : 'good')}`;
}

function budget({ summary: { service_level: promise }, unserved_by_day: days, planned_at: planned, rate_limited: limited, blind_spots: blind }, read) {
  if (!promise && !words.hasNoSlo(page)) {
    return html`<p class="value">Not known</p><p>${words.NO_LOAD}</p>`;
  }
  if (!promise) {
    return html`<p class="value">No SLO</p><p>With <code>service_level = 99.9</code> in the policy, the fewest replicas run that serve 99.9 % of the load.</p>`;
  }
  if (promise.served === undefined) {
    return html`<p class="value">Not known</p><p>${promise.replicas_look_full ? words.LOOKS_FULL : words.whyUnknown()}</p>`;
  }
  const allowed = 1 - promise.promised / 100;
  const top = Math.max(allowed, ...days);
  const columns = days.map((share, i) => {
    const date = new Date(1000 * (seconds(planned) - (days.length - 1 - i) * DAY));
    const name = date.toLocaleDateString('en', { weekday: 'short', timeZone: 'UTC' });
    const height = share === null ? 0 : 2 + 90 * share / top;
    const place = (part) => `${100 * (i + part) / days.length}%`;
    return html`<rect class="${share > allowed ? 'short' : 'day'}" x="${place(0.08)}" width="${84 / days.length}%" y="${96 - height}" height="${height}">
      <title>${name}: ${share === null ? 'not known' : `${percent(share)} not served`}</title></rect>
      <text x="${place(0.5)}" y="112" text-anchor="middle">${days.length <= 7 || i % 7 === 3 ? name : ''}</text>`;
  });
  return html`${budgetLeft(promise, read)}
    <p>The SLO is that ${level(promise.promised)} of the ${page.model ? 'first tokens come on time' : WORDS[unit].promise} over ${counted(promise.window_days, 'day')}. In ${words.covered(promise)}: ${words.served(promise)}.</p>
    <svg class="plot" width="100%" height="116">${columns}<line class="event" x2="100%" y1="${94 - 90 * allowed / top}" y2="${94 - 90 * allowed / top}"/></svg>
    <p class="quiet">Not served, by day (UTC). The line is the SLO.</p>
    ${limited > 0 ? html`<p>A rate limiter refuses ${number(limited)} requests/s. They are no load, and spend no budget.</p>` : ''}
    ${blind?.length ? html`<p class="quiet">Blind spots of this source: ${blind.join('; ')}.</p>` : ''}`;
}

function compared({ compared: day, summary: { mode } }) {
  if (!day) {
    return html`<p class="value">Not known yet</p><p>After an hour with forecasts, the load is replayed with reactive rules and with a fixed count.</p>`;
  }
  const { actual, reactive, fixed } = day;
  const saved = reactive.replica_hours > 0 ? 1 - actual.replica_hours / reactive.replica_hours : 0;
  const same = Math.abs(saved) < 0.005;
  const most = Math.max(actual.replica_hours, reactive.replica_hours, fixed.replica_hours);
  const line = (result, name, how) => html`<div><b>${name}</b> <small>${how}</small>${bar(result.replica_hours / most, result === actual ? 'accent' : 'calm')}
    <small>${number(result.replica_hours)} replica-hours, ${level(result.served)} served (estimated)</small></div>`;
  return html`<p class="value">${same ? 'As many' : `${percent(Math.abs(saved))} ${saved > 0 ? 'fewer' : 'more'}`} replica-hours</p>
    <p>${same ? 'as' : 'than'} the best reactive rule, chosen in hindsight for the load of the last ${duration(day.hours * HOUR)}.</p>
    ${line(actual, mode !== 'serve' ? 'Your current scaling' : 'This autoscaler', 'as it ran')}
    ${line(reactive, 'Reactive rule', words.rule(reactive.name))}
    ${line(fixed, 'Fixed count', `${counted(Math.round(fixed.replica_hours / day.hours), 'replica')}, for the peak`)}`;
}

function accuracy() {
  const { grade, detail, tone } = words.trust(page);
  const errors = tone === 'calm' ? [] : words.errors(page);
  const covered = errors[0]?.coverage ?? null;
  return html`<p class="value">${grade}</p>
    ${errors.length === 0 ? html`<p>${detail}</p>` : errors.map(({ ahead, error, share }) => html`
      <div><b>${ahead} ahead</b> <small>off by ${rate(error)} (${percent(share)})</small>${bar(share, 'accent')}</div>`)}
    ${covered === null ? '' : html`<p>The load stayed below the top of the likely range ${percent(covered)} of the time. The aim is ${percent(page.accuracy.band_wanted)}.</p>`}`;
}

export function listen() {
  onButton('answers', (value) => (value === 'failures' ? picture.findFailures() : whatIf.tryMaximum(Number(value))));
  onButton('recording', (names) => recording.download(page.summary, names === 'replaced'));
  picture.listen();
}
