// The report's advice on the size of a replica, and what came of the newest resize.
// @ts-check

import * as api from './api.js';
import { html } from './format.js';
import { following } from './week.js';

/** @typedef {{ size?: { lines: string[], patch: string }, problem?: { message: string } }} Read */

/** @type {(application: { group: string, app: string }, changed: () => void) => Read} */
export const follow = following('size', api.getPatiently);

/** @param {string} line */
const sentence = (line) => html`<p>${line.replace(/^(the|since|no|its|a) /, (word) => word[0].toUpperCase() + word.slice(1))}.</p>`;

/** @param {Read} read */
export function card({ size, problem }) {
  if (!size?.lines.length) {
    return problem ? html`<h2>The size of a replica</h2><p class="warn">It cannot be read: ${problem.message}.</p>` : '';
  }
  return html`<h2>The size of a replica <small>from the last two weeks, at assumed prices</small></h2>${size.lines.map(sentence)}
    ${size.patch ? html`<details id="size-patch"><summary>The patch</summary><pre>${size.patch}</pre></details>` : ''}`;
}
