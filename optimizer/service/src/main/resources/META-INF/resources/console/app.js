// The console: START HERE. It shows the overview at #/ and an application at #/group/app, and reloads them every
// five seconds. While the optimizer cannot be reached, it keeps the last state. Without a token it sends no requests.

import * as api from './api.js';
import * as application from './application.js';
import * as commands from './commands.js';
import { chooseZone, clock, element, html, render, seconds, zoneName } from './format.js';
import * as overview from './overview.js';
import { nameOf } from './words.js';

const REFRESH_MILLIS = 5_000;

const main = document.querySelector('main');
let timer;
let turn = 0;
let answered;

/** Takes the token from an address such as #/web/shop?token=…, which the demo prints, and removes it there. */
function takeToken() {
  const [place, token] = location.hash.split('?token=');
  if (token) {
    api.token.set(token);
    history.replaceState(null, '', place);
  }
}

function reveal(id) {
  for (const section of main.children) {
    section.hidden = section.id !== id;
  }
}

function notice(markup) {
  render('notice', markup);
  reveal('notice');
}

function say(status, alarm = '') {
  element('status').textContent = status;
  render('alarm', alarm);
  element('alarm').hidden = !alarm;
  main.classList.toggle('stale', Boolean(alarm));
}

function selected() {
  const [, group, app] = location.hash.split('/').map(decodeURIComponent);
  return app && { group, app };
}

async function refresh() {
  clearTimeout(timer);
  takeToken();
  const mine = ++turn;
  try {
    if (!api.token.get()) {
      throw new api.ApiError(401, {});
    }
    const answer = await (selected() ? application.read(selected()) : overview.read());
    if (mine === turn) {
      show(answer);
    }
  } catch (problem) {
    if (mine === turn) {
      explain(problem);
    }
    if (problem.status === 401) {
      return;
    }
  }
  if (mine === turn) {
    timer = setTimeout(() => document.hidden || refresh(), REFRESH_MILLIS);
  }
}

function show(answer) {
  chooseZone(answer.timezone);
  answered = `${clock(seconds(answer.as_of))} ${zoneName()}`;
  say(`Live, ${answered}`);
  document.title = `${(answer.summary && nameOf(answer.summary)) ??  'Applications'} – Productify Autoscaler`;
  commands.follow(answer);
  if (answer.summary) {
    reveal('application');
    application.show(answer);
  } else if (answer.totals.applications > 0) {
    reveal('overview');
    overview.show(answer);
  } else {
    notice(overview.nothingYet(answer.search));
  }
}

function explain(problem) {
  if (problem.status === 401) {
    say('');
    notice(html`<h1>The console needs the token.</h1><p>Enter it with the button Token. Scaling goes on without it.</p>`);
    askForToken(api.token.get() ? 'The optimizer does not accept this token.' : '');
  } else if (problem.status === 404 && selected()) {
    say('Live');
    notice(html`<h1>No request for ${selected().app} since the optimizer started.</h1><p><a href="#/">All applications</a></p>`);
  } else {
    const effect = problem.status === 0 ? ' If it is down, replicas follow their last plan and then stay as they are. Check its process.' : '';
    say('', `Error: ${problem.message}.${effect}${answered ? ` This page shows the state of ${answered}.` : ''} Trying again …`);
  }
}

function askForToken(reason) {
  element('token-problem').textContent = reason;
  element('token-problem').hidden = !reason;
  element('sign-out').hidden = !api.token.get();
  if (!element('token-dialog').open) {
    element('token-dialog').showModal();
  }
}

element('token-form').addEventListener('submit', (event) => {
  // The form would close the dialog only after a refusal has opened it again.
  event.preventDefault();
  element('token-dialog').close();
  api.token.set(element('token').value);
  element('token').value = '';
  refresh();
});
element('token-button').addEventListener('click', () => askForToken(''));
element('token-cancel').addEventListener('click', () => {
  element('token').value = '';
  element('token-dialog').close();
});
element('sign-out').addEventListener('click', () => {
  api.token.set('');
  // That also drops all that the page has read.
  location.reload();
});
window.addEventListener('hashchange', async () => {
  await refresh();
  main.focus();
  scrollTo(0, 0);
});
document.addEventListener('visibilitychange', () => document.hidden || refresh());
document.addEventListener('keydown', (event) => {
  if (event.key === '/' && !event.target.closest('input, dialog')) {
    event.preventDefault();
    element('search').focus();
  }
});
overview.listen(refresh);
application.listen();
refresh();
