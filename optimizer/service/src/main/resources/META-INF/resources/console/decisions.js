// The decisions of the last three hours, from the decision log. A slow log delays nothing else on the page.

import * as api from './api.js';
import { clock, counted, duration, html, render, seconds } from './format.js';
import { decided, details } from './words.js';

const BACK_SECONDS = 3 * 3600;
/** An outcome comes up to two minutes after its decision, so the newest part is read again. */
const AGAIN_SECONDS = 180;
const MOST_LINES = 30;

/** The known decisions of the shown application, by id. */
let known = new Map();

const oldestFirst = () => [...known.values()].sort((one, other) => one.at - other.at);

export async function follow({ summary: { group, app }, as_of: now, events }, another) {
  if (another) {
    known = new Map();
    render('decisions', '');
  }
  const mine = known;
  const since = seconds(now) - BACK_SECONDS;
  const from = Math.max(since, (oldestFirst().at(-1)?.at ?? 0) - AGAIN_SECONDS);
  let note = '';
  try {
    const { decisions } = await api.get('/decisions', { group, app, limit: 1000, from: new Date(1000 * from).toISOString() });
    decisions.forEach((decision) => mine.set(decision.decision_id, { ...decision, at: seconds(decision.time) }));
  } catch (problem) {
    note = html`<p class="warn">The decision log cannot be read: ${problem.message}.</p>`;
  }
  if (mine !== known) {
    return;
  }
  oldestFirst().filter(({ at }) => at < since).forEach((old) => known.delete(old.decision_id));
  const lines = [...groups().map(groupLine), ...events.map(eventLine)].filter(({ at }) => at >= since).sort((one, other) => other.at - one.at);
  render('decisions', html`<h2>Decisions <small>${lines.length > MOST_LINES ? `the newest ${MOST_LINES} changes` : 'last 3 hours'}</small></h2>${note}
    <ol>${lines.slice(0, MOST_LINES).map(({ markup }) => html`<li>${markup}</li>`)}</ol>`);
}

/** In observe mode the count stays, whatever was planned. */
const countOf = ({ answer, counts, engine }) => (engine.mode === 'observe' ? counts.current : answer?.planned[0] ?? counts.current);

/** In observe mode, the recommendation that a short reason begins with. */
const changeOf = ({ engine, short_reason: brief }) => (engine.mode === 'observe' ? brief.split(':')[0] : '');

/** Joins decisions in a row that have the same count, and the same error if any. */
function groups() {
  const all = [];
  for (const decision of oldestFirst()) {
    const last = all.at(-1);
    if (last) {
      last.until = decision.at;
    }
    if (last && countOf(last.first) === countOf(decision) && last.first.error === decision.error && changeOf(last.first) === changeOf(decision)) {
      last.size += 1;
    } else {
      all.push({ first: decision, until: decision.at, size: 1 });
    }
  }
  return all;
}

const shortfall = (outcome) => (outcome && outcome.result !== 'done'
  ? html` <b class="warn">${outcome.result}: ${outcome.after} running. ${outcome.error}</b>`
  : '');

function groupLine({ first, until, size }) {
  const [from, to] = [first.counts.current, countOf(first)];
  const markup = html`<details id="decision-${first.decision_id}"><summary id="line-${first.decision_id}" class="line"><time>${clock(first.at)}</time>
    <b class="${to > from ? 'accent' : ''}">${from === to ? to : `${from} → ${to}`}</b><span>${decided(first)}${shortfall(first.outcome)}</span>
    <small>for ${duration(until - first.at)}, ${counted(size, 'decision')}</small></summary>
    <div class="quiet">${details([...first.reason_details, { label: 'Decision', text: `${first.decision_id}, of the check ${first.check.name}` }])}</div></details>`;
  return { at: first.at, markup };
}

const eventLine = ({ at, text }) => ({
  at: seconds(at),
  markup: html`<p class="line calm"><time>${clock(seconds(at))}</time><b aria-hidden="true">◆</b><span>${text}</span></p>`,
});

/** Adds the counts of the log to a past: the optimizer forgets its own at a restart. */
export function completed(past) {
  const replicas = [...past.replicas];
  for (const { at, counts } of known.values()) {
    const step = Math.floor((at - seconds(past.from)) / past.step_seconds);
    if (replicas[step] === null) {
      replicas[step] = counts.current;
    }
  }
  return { ...past, replicas };
}
