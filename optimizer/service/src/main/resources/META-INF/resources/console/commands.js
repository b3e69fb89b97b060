// The dialog in which an operator pauses, resumes, observes and forgets applications.
// @ts-check
/* global document, FormData */

import * as api from './api.js';
import { element, html, onButton, render } from './format.js';

/** @typedef {{ group?: string | null, app?: string | null }} Scope */
/** @typedef {Scope & { identity?: { task_group?: string | null } }} Application */
/** @typedef {Scope & { command: string, direction: string, comment: string, text: string }} Command */
/** @typedef {{ given: Command | null, in_force: Command[], stored: boolean, read_only: boolean }} Answer */

/** @type {{ label: string, command: string, direction?: string, effect: string }[]} */
const CHOICES = [
  { label: 'Pause scale-downs', command: 'pause', direction: 'down', effect: 'No replica is removed, and scale-ups go on.' },
  { label: 'Pause scale-ups', command: 'pause', direction: 'up', effect: 'No replica is added, even if requests fail.' },
  { label: 'Pause both directions', command: 'pause', direction: 'both', effect: 'The count stays, even if requests fail.' },
  { label: 'Resume scale-downs', command: 'resume', direction: 'down', effect: 'A pause in a policy stays.' },
  { label: 'Resume scale-ups', command: 'resume', direction: 'up', effect: 'A pause in a policy stays.' },
  { label: 'Resume both directions', command: 'resume', direction: 'both', effect: 'A pause in a policy stays.' },
  { label: 'Observe', command: 'observe', effect: 'Plans are made and shown, but the count is left alone.' },
  { label: 'Forget', command: 'forget', effect: 'For an application that is gone. It leaves the console, and its alerts end.' },
];

document.body.insertAdjacentHTML('beforeend', `<dialog id="commands" aria-labelledby="commands-title">
  <h2 id="commands-title">Commands</h2>
  <ul id="in-force"></ul>
  <p id="commands-note" class="quiet"></p>
  <form id="command-form" hidden>
    <label>For <select id="command-scope" name="scope"></select></label>
    <label>Command <select id="command-choice" name="choice" aria-describedby="command-effect"></select></label>
    <p id="command-effect" class="quiet"></p>
    <label>Until <input id="command-until" name="until" autocomplete="off" placeholder="2h, 2026-01-05T08:00:00Z, or no end"></label>
    <label>Comment <input id="command-comment" name="comment" autocomplete="off" maxlength="500" placeholder="Who you are, and why"></label>
    <label><input id="command-sure" type="checkbox" required> Delete all that was learned of it</label>
    <button id="command-give" type="submit"></button>
  </form>
  <p id="command-result" role="status"></p>
  <form method="dialog"><button id="commands-close" class="plain">Close</button></form>
</dialog>`);

const dialog = /** @type {HTMLDialogElement} */ (element('commands'));
const form = /** @type {HTMLFormElement} */ (element('command-form'));
/** @param {string} name */
const field = (name) => /** @type {HTMLInputElement} */ (element(`command-${name}`));

/**
 * The scopes of the shown page, the narrowest first.
 * @type {Scope[]}
 */
let ofThePage = [{}];
/** Those of the open dialog, which stay while the page refreshes. */
let scopes = ofThePage;
/** @type {Command[]} */
let inForce = [];

/** @param {{ summary?: Application, applications?: Application[] }} page the newest answer for an application or for the overview */
export function follow({ summary, applications = [] }) {
  const groups = [...new Set((summary ? [summary] : applications).map(({ group, identity }) => identity?.task_group || group))].filter(Boolean).sort().map((group) => ({ group }));
  ofThePage = summary ? [{ group: summary.group, app: summary.app }, ...groups, {}] : [{}, ...groups];
}

/** @param {Scope} scope */
const nameOf = ({ group, app }) => app?.split('~')[0] ?? (typeof group === 'string' ? `the group ${group || '-'}` : 'all applications');

/** @param {Scope} scope */
const fieldsOf = ({ group, app }) => (typeof group === 'string' ? { group, app } : { all: true });

/** Offers only the commands and the fields that fit the choice. */
function fit() {
  const one = Boolean(scopes[Number(field('scope').value)].app);
  const offered = CHOICES.filter(({ direction }) => one || direction);
  render('command-choice', offered.map(({ label }, index) => html`<option value="${index}">${label}</option>`));
  const { label, command, effect } = CHOICES[Number(field('choice').value)];
  render('command-effect', effect);
  render('command-give', label);
  for (const [name, fits] of Object.entries({ until: command === 'pause' || command === 'observe', sure: command === 'forget' })) {
    field(name).disabled = !fits;
    field(name).parentElement?.toggleAttribute('hidden', !fits);
  }
}

async function list() {
  /** @type {Answer} */
  const answer = await api.get('/commands', scopes[0]);
  inForce = answer.in_force;
  const lines = inForce.map((one, index) => html`<li><span><b>${one.text}</b> ${one.comment}</span>
    ${answer.read_only || one.command === 'resume' ? '' : html`<button type="button" value="${index}">${one.command === 'pause' ? 'Resume' : 'Scale'} ${nameOf(one)}</button>`}</li>`);
  render('in-force', lines.length > 0 ? lines : html`<li>No command is in force for ${nameOf(scopes[0])}.</li>`);
  form.hidden = answer.read_only;
  const unstored = answer.stored ? '' : 'No decision log is kept, so a restart ends all commands.';
  render('commands-note', answer.read_only ? 'This token can only read, so it gives no commands.' : unstored);
}

/** @param {() => Promise<string>} request returns what it has done */
async function attempt(request) {
  try {
    render('command-result', html`<span class="good">${await request()}</span>`);
  } catch (error) {
    const problem = /** @type {api.ApiError} */ (error);
    const wrong = problem.violations.map((/** @type {{ field: string, message: string }} */ one) => `${one.field} ${one.message}`).join('; ');
    render('command-result', html`<span class="bad">${wrong ? `Nothing has changed: ${wrong}` : `Error: ${problem.message}`}.</span>`);
  }
}

/** @param {object} command */
const give = (command) => attempt(async () => {
  /** @type {Answer} */
  const { given } = await api.post('/commands', {}, command);
  field('sure').checked = false;
  await list();
  return `${given?.text}.`;
});

element('commands-button')?.addEventListener('click', async () => {
  scopes = ofThePage;
  render('command-scope', scopes.map((scope, index) => html`<option value="${index}">${nameOf(scope)}</option>`));
  form.reset();
  form.hidden = true;
  render('in-force', '');
  fit();
  await attempt(() => list().then(() => ''));
  dialog.showModal();
});
form.addEventListener('change', fit);
form.addEventListener('submit', (event) => {
  event.preventDefault();
  const { scope, choice, until, comment } = Object.fromEntries(new FormData(form));
  const { command, direction } = CHOICES[Number(choice)];
  give({ command, direction, ...fieldsOf(scopes[Number(scope)]), until: until || undefined, comment });
});
onButton('in-force', (/** @type {string} */ index) => {
  const one = inForce[Number(index)];
  const ending = one.command === 'pause' ? { command: 'resume', direction: one.direction } : { command: 'observe-off' };
  give({ ...ending, ...fieldsOf(one), comment: field('comment').value });
});
