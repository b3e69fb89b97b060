// Numbers, times and markup. Times are seconds since 1970.

class Markup extends String {}

function escaped(value) {
  if (Array.isArray(value)) {
    return value.map(escaped).join('');
  }
  return value instanceof Markup ? value : String(value ?? '').replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

/** Markup in which every value is text, unless it is markup itself. */
export const html = (parts, ...values) => new Markup(String.raw({ raw: parts }, ...values.map(escaped)));

export const element = (id) => document.getElementById(id);

const rendered = new Map();

/** Replaces the content of an element. Its children with an id keep the focus, and stay open. */
export function render(id, markup) {
  const text = String(escaped(markup));
  if (rendered.get(id) === text) {
    return;
  }
  rendered.set(id, text);
  const parent = element(id);
  const focused = parent.contains(document.activeElement) && document.activeElement.id;
  const open = [...parent.querySelectorAll('details[open]')].map((details) => details.id);
  parent.innerHTML = text;
  open.forEach((details) => element(details)?.toggleAttribute('open', true));
  if (focused) {
    element(focused)?.focus({ preventScroll: true });
  }
}

/** Calls an action with the value of the clicked button. */
export function onButton(id, action) {
  element(id).addEventListener('click', ({ target }) => {
    const button = target.closest('button');
    if (button) {
      action(button.value);
    }
  });
}

export const seconds = (time) => Date.parse(time) / 1000;

/** The time zone of the page; undefined for that of the browser. */
let timeZone;

/** The page of an application has the zone of the times in its reasons. */
export function chooseZone(wanted) {
  try {
    timeZone = wanted && new Intl.DateTimeFormat('en', { timeZone: wanted }).resolvedOptions().timeZone;
  } catch {
    timeZone = undefined;
  }
}

/** Formats a time in the zone of the page. */
export const inZone = (at, parts) => new Date(at * 1000).toLocaleString('en-GB', { timeZone, ...parts });

export const clock = (at) => inZone(at, { hour: '2-digit', minute: '2-digit' });

export const dayAndClock = (at) => `${inZone(at, { day: 'numeric', month: 'short' })} ${clock(at)}`;

/** The seconds by which the zone of the page is ahead of UTC. */
export function zoneOffset(at) {
  const [, sign, hours, minutes] = inZone(at, { timeZoneName: 'longOffset' }).match(/([+-])(\d\d):(\d\d)$/) ?? [];
  return sign ? Number(`${sign}60`) * (60 * Number(hours) + Number(minutes)) : 0;
}

export const zoneName = () => timeZone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;

export const number = (value) => value.toLocaleString('en', { maximumSignificantDigits: 3, notation: value < 1e5 ? 'standard' : 'compact' });

export const whole = (count) => count.toLocaleString('en');

/** The unit of the shown application's load. */
export let unit = 'requests';

/** The same for a rate; CPU is one already. */
export let rateUnit = 'requests/s';

/** @param {{ queue?: object, cpu?: object, unit?: string }} page */
export function chooseUnit({ queue, cpu, unit: ofLoad }) {
  const counts = queue ? 'items' : 'requests';
  unit = cpu ? 'cpu' : counts;
  rateUnit = ofLoad ?? `${counts}/s`;
}

export const rate = (value) => `${number(value)} ${rateUnit}`;

export const counted = (count, noun) => `${whole(count)} ${noun}${count === 1 ? '' : 's'}`;

export const percent = (share) => `${(100 * share).toLocaleString('en', { maximumSignificantDigits: 2 })}\u00a0%`;

/** A percentage near 100, rounded down so that a broken promise never looks kept. */
export function level(value) {
  const scale = value < 99.99 ? 100 : 1000;
  return `${Math.floor(value * scale + 1e-6) / scale}\u00a0%`;
}

export function duration(length) {
  if (length < 60 || (length < 120 && length % 60 !== 0)) {
    return `${Math.max(0, Math.round(length))}\u00a0s`;
  }
  return length < 7200 ? `${Math.round(length / 60)}\u00a0min` : `${Math.round(length / 3600)}\u00a0h`;
}

/** A bar that is filled to a share. */
export const bar = (share, tone) => html`
  <svg class="bar ${tone}" aria-hidden="true"><rect height="100%" rx="4" width="${100 * Math.max(0, Math.min(1, share || 0))}%"/></svg>`;

/** A term with its value, and a line below. */
export const figure = ([term, value, detail, tone]) => html`<div><dt>${term}</dt><dd class="value ${tone}">${value}</dd><dd>${detail}</dd></div>`;
