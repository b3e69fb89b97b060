// The decisions of a span of time, from the decision log.

import { clock, counted, dayAndClock, duration, html, percent, seconds } from './format.js';
import { failures, MARKS } from './history.js';
import { decided, details, failing } from './words.js';

const MOST_LINES = 30;
const MOST_FAILURES = 3;

/** The decisions in the range of the chart. */
export function ofTheRange(page, read, { from, to }) {
  const worst = failures(read.history, page.summary.service_level?.promised).slice(0, MOST_FAILURES);
  const lines = linesOf(page, read, { from, to, prefix: 'decision' });
  const earlier = lines.slice(MOST_LINES);
  return html`<h2>Decisions <small>${dayAndClock(from)} to ${dayAndClock(to)}</small></h2>
    ${worst.map((failure) => html`<p><span class="bad">${failed(failure)}</span>
      <button id="failed-${failure.from}" type="button" value="${(failure.from + failure.to) / 2}">Show these decisions</button></p>`)}
    ${absence(read, lines)}<ol>${lines.slice(0, MOST_LINES)}</ol>
    ${earlier.length > 0 ? html`<details id="earlier"><summary id="earlier-line">${counted(earlier.length, 'earlier line')}</summary><ol>${earlier}</ol></details>` : ''}
    ${read.history?.periods_cut ? html`<p class="quiet">Choose a time in the chart for decisions before these.</p>` : ''}`;
}

/** The hour around a chosen time. The decision that was in force then is open. */
export function ofTheHour(page, read, { from, to }) {
  const lines = linesOf(page, read, { from, to, prefix: 'chosen', open: (from + to) / 2 });
  const worst = failures(read.history, page.summary.service_level?.promised).slice(0, MOST_FAILURES);
  return html`<div class="tools"><h2>What happened from ${dayAndClock(from)} to ${clock(to)}</h2>
      <button id="hour-before" type="button" value="${from - (to - from) / 2}">Hour before</button>
      <button id="hour-after" type="button" value="${to + (to - from) / 2}" ${to < seconds(page.as_of) ? '' : 'disabled'}>Hour after</button>
      <button id="close-hour" type="button" value="">Close</button></div>
    <div>${worst.map((failure) => html`<p class="bad">${failed(failure)}</p>`)}
      ${read.history?.marks.map((mark) => html`<p>${clock(seconds(mark.from))} to ${clock(seconds(mark.to))}: ${MARKS[mark.kind][1]}.</p>`)}</div>
    ${absence(read, lines)}<ol>${lines}</ol>`;
}

const failed = ({ from, to, requests, failed: bad }) => `${dayAndClock(from)} to ${clock(to)}: ${percent(bad / requests)} ${failing()}.`;

function absence({ history, problem }, lines) {
  if (problem) {
    return html`<p class="warn">The decision log cannot be read: ${problem.message}.</p>`;
  }
  return history && lines.length > 0 ? '' : html`<p class="quiet">${history ? 'The log has no decision of this time.' : 'Reading the decision log …'}</p>`;
}

function linesOf({ events }, { history }, span) {
  if (!history) {
    return [];
  }
  const time = span.to - span.from > 3 * 3600 ? dayAndClock : clock;
  const open = history.periods.find(({ first }) => seconds(first.time) <= span.open);
  const lines = [
    ...history.periods.map((period) => [period.first.time, periodLine(period, span.prefix, time, period === open)]),
    ...events.filter(({ at }) => seconds(at) >= span.from && seconds(at) <= span.to)
      .map(({ at, text }) => [at, html`<p class="line calm"><time>${time(seconds(at))}</time><b aria-hidden="true">◆</b><span>${text}</span></p>`]),
  ];
  return lines.sort(([one], [other]) => seconds(other) - seconds(one)).map(([, markup]) => html`<li>${markup}</li>`);
}

/** In observe mode the count stays, whatever was planned. An event has no count. */
function change({ answer, error, counts: { current } }) {
  const to = answer?.desired ?? current;
  return answer || error ? html`<b class="${to > current ? 'accent' : ''}">${current === to ? to : `${current} → ${to}`}</b>` : html`<b aria-hidden="true">◆</b>`;
}

const shortfall = (outcome) => (outcome && outcome.result !== 'done'
  ? html` <b class="warn">${outcome.result}: ${outcome.after} running. ${outcome.error}</b>`
  : '');

function periodLine({ first, until, decisions }, prefix, time, open) {
  const id = `${prefix}-${first.decision_id}`;
  const at = seconds(first.time);
  return html`<details id="${id}" ${open ? 'open' : ''}><summary id="line-${id}" class="line"><time>${time(at)}</time>
    ${change(first)}<span>${decided(first)}${shortfall(first.outcome)}</span>
    <small>for ${duration(seconds(until) - at)}, ${counted(decisions, 'decision')}</small></summary>
    <div class="quiet">${details([...first.reason_details, { label: 'Decision', text: `${first.decision_id}, of the check ${first.check.name}` }])}</div></details>`;
}
