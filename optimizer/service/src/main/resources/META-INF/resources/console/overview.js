// The list of all applications, worst first. The optimizer searches, filters and pages it.

import * as api from './api.js';
import * as chart from './chart.js';
import { bar, clock, counted, element, figure, html, level, number, onButton, percent, render, seconds, whole } from './format.js';
import * as week from './week.js';
import { badge, brokenLastWeek, covered, DAY_SECONDS, isWhole, nameOf, placeOf, STATUS, TROUBLE } from './words.js';

const PAGE = 50;
const BACK_SECONDS = 7200;
const TYPING_MILLIS = 150;
const SEARCH_MILLIS = 30_000;

let status = '';
/** The value of `after` for each page up to the shown one. */
let pages = [];

/** The newest search for loads. It reads the counters of all applications, so it is seldom repeated. */
let search = { at: -Infinity };

export async function read() {
  const answer = await api.get('/applications', { limit: PAGE, q: element('search').value, status: status || null, after: pages.at(-1) });
  if (answer.totals.applications === 0 && Date.now() - search.at > SEARCH_MILLIS) {
    search = { ...(await api.get('/loads').catch((problem) => ({ problem }))), at: Date.now() };
  }
  week.readNext(answer.applications.filter(({ service_level: promise, good_last_week: good }) => promise?.measured && !isWhole(promise) && good === undefined));
  return { ...answer, search };
}

const offered = (found, place) => html`<details id="load-${place}" ${place === 0 ? 'open' : ''}>
  <summary><code>${found.load}</code> ${found.load_matchers && html`<code>${found.load_matchers}</code>`}
    <span class="quiet">${number(found.requests_per_second)} requests/s${found.scrape_interval_seconds ? `, scraped every ${found.scrape_interval_seconds} s` : ''}</span></summary>
  <pre tabindex="0">${found.configuration}</pre></details>`;

function loadsOf({ problem, found, loads, instruction }) {
  if (problem) {
    return html`<p class="bad">The search for loads failed: ${problem.message}. Check <code>OPTIMIZER_PROMETHEUS_URL</code>, or run <code>optimizer doctor</code>.</p>`;
  }
  if (found === 0) {
    return html`<p>No load was found in Prometheus. Let it scrape your proxy or service, and send a request. <code>optimizer doctor</code> lists the sources that are known.</p>`;
  }
  return html`<p>Prometheus has ${counted(found, 'load')}${found > loads.length ? `; these are the ${loads.length} highest` : ''}. Choose one. ${instruction} it.
    The application appears here with its first plan.</p>${loads.map(offered)}`;
}

/** The page while there is no application: the loads that a policy could name. */
export const nothingYet = (newest) => html`<h1>No application has asked for a plan yet.</h1>${loadsOf(newest)}
  <p class="quiet"><code>OPTIMIZER_PLATFORM</code> chooses between Nomad’s policy, Swarm’s labels and the resource for Kubernetes.</p>`;

export function listen(refresh) {
  let typing;
  const fromTheStart = () => {
    pages = [];
    refresh();
  };
  element('search').addEventListener('input', () => {
    clearTimeout(typing);
    typing = setTimeout(fromTheStart, TYPING_MILLIS);
  });
  onButton('filters', (chosen) => {
    status = chosen;
    fromTheStart();
  });
  onButton('pages', (after) => {
    pages = after ? [...pages, after] : pages.slice(0, -1);
    refresh().then(() => element('search').scrollIntoView());
  });
}

const inTrouble = ({ by_status: count }) => count.short + count.holding;

function headline(totals) {
  const all = counted(totals.applications, 'application');
  if (totals.not_asked > 0 && totals.not_asked === inTrouble(totals)) {
    return `${whole(totals.not_asked)} of ${all} ${totals.not_asked === 1 ? 'is' : 'are'} not evaluated any more: check the agent.`;
  }
  if (inTrouble(totals) > 0) {
    const unasked = totals.not_asked > 0 ? `, and ${whole(totals.not_asked)} of them ${totals.not_asked === 1 ? 'is' : 'are'} not evaluated any more` : '';
    return `${whole(inTrouble(totals))} of ${all} need${inTrouble(totals) === 1 ? 's' : ''} you${unasked}.`;
  }
  if (totals.broken_promises > 0) {
    return `${all}, ${whole(totals.broken_promises)} ${totals.covered_seconds < DAY_SECONDS ? 'over the error budget so far' : 'below the SLO'}.`;
  }
  if (totals.paused > 0) {
    return `${all}, ${whole(totals.paused)} paused.`;
  }
  return totals.not_scaled === totals.applications ? `${all}, and no count is set from here.` : `${all}, and nothing to do.`;
}

const change = (now, next) => (now === next ? whole(now) : `${whole(now)} → ${whole(next)}`);

const figures = (totals) => [
  totals.served === null
    ? ['Load served', '–', 'not known yet']
    : ['Load served', level(totals.served), `${totals.estimated > 0 ? `estimated for ${counted(totals.estimated, 'application')}` : 'measured'}${totals.covered_seconds === null ? '' : `, in at least ${covered(totals)}`}; ${counted(totals.broken_promises, 'error budget')} used up`],
  ['Replicas', change(totals.replicas_now, totals.replicas_next), `${totals.not_scaled > 0 ? `${counted(totals.not_scaled, 'application')} only observed or assisted` : 'now, and planned'}${totals.paused > 0 ? `; ${counted(totals.paused, 'application')} paused` : ''}`],
  totals.saved === null ? ['Saved', '–', 'known after an hour of scaling'] : ['Saved', percent(totals.saved), 'of replica-hours, against fixed counts'],
];

function filters(totals) {
  const calm = ['growing', 'shrinking', 'steady', 'off'].map((key) => [key, STATUS[key][0], totals.by_status[key]]);
  return [['', 'All', totals.applications], ['trouble', 'Need you', inTrouble(totals)], ...calm].map(([key, word, count]) => html`
    <button id="filter-${key}" type="button" value="${key}" aria-pressed="${key === status}">${word} <span class="calm">${whole(count)}</span></button>`);
}

function budget(summary) {
  const { service_level: promise, good_last_week: good } = summary;
  if (!promise) {
    return html`<small>${summary.past ? 'no SLO' : 'not known'}</small>`;
  }
  if (promise.served === undefined) {
    return html`<small>not known</small>`;
  }
  if (brokenLastWeek(promise, { good })) {
    return html`${bar(0, 'warn')} <span class="bad">used up</span><small>${level(good)} good in the last week</small>`;
  }
  const left = promise.error_budget_left;
  if (left > 0 && !isWhole(promise) && good === undefined && week.isUnreadable(summary)) {
    return html`<span class="warn">not known</span><small>the last week cannot be read; ${level(promise.served)} good in ${covered(promise)}</small>`;
  }
  const kept = isWhole(promise) || good >= promise.promised ? 'good' : 'calm';
  return html`${bar(left, left < 0.25 ? 'warn' : kept)} ${left > 0 ? percent(left) : html`<span class="bad">used up</span>`}
    <small>${level(promise.served)} ${promise.measured ? 'good' : 'served (estimated)'} in ${covered(promise)}${promise.counted_inside ? ', counted inside the replicas' : ''}</small>`;
}

function counts({ replicas, mode }) {
  if (replicas.now === replicas.next) {
    return whole(replicas.now);
  }
  return mode === 'serve'
    ? html`${change(replicas.now, replicas.next)}<small>at ${clock(seconds(replicas.next_at))}</small>`
    : html`${whole(replicas.now)}<small>${whole(replicas.next)} recommended</small>`;
}

function row(summary, now) {
  return html`<tr>
    <th scope="row"><a id="to${api.pathOf(summary)}" href="#${api.pathOf(summary)}">${nameOf(summary)}</a><small>${placeOf(summary)}</small></th>
    <td>${badge(summary)}<small>${TROUBLE[summary.trouble]?.[0] ?? (brokenLastWeek(summary.service_level, { good: summary.good_last_week }) ? html`<span class="bad">SLO missed</span>` : '')}</small><small>${summary.paused?.text}</small></td>
    <td class="count">${counts(summary)}</td>
    <td class="spark">${chart.small(chart.sceneOf(summary, now, BACK_SECONDS))}</td>
    <td class="wide budget">${budget(summary)}</td>
    <td class="wide">${summary.saved === null ? '–' : percent(summary.saved)}</td></tr>`;
}

export function show({ as_of: now, totals, matching, applications, next }) {
  render('totals', html`<h1>${headline(totals)}</h1><dl>${figures(totals).map(figure)}</dl>`);
  render('filters', filters(totals));
  render('list', applications.length === 0 ? html`<p>No application matches.</p>` : html`<table>
    <thead><tr><th>Application</th><th>Status</th><th>Replicas</th><th class="spark">Load and capacity: last 2 h, and the plan</th>
      <th class="wide">Error budget left</th><th class="wide">Saved</th></tr></thead>
    <tbody>${applications.map((summary) => row(summary, seconds(now)))}</tbody></table>`);
  const first = pages.length * PAGE;
  render('pages', next || first > 0 ? html`
    <button id="previous" type="button" value="" ${first > 0 ? '' : 'disabled'}>Previous</button>
    <button id="next" type="button" value="${next}" ${next ? '' : 'disabled'}>Next</button>
    <span class="quiet">${whole(first + 1)} to ${whole(first + applications.length)} of ${whole(matching)}</span>` : '');
}
