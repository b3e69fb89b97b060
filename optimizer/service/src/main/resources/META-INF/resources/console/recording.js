// Downloads the recording of an application.
// @ts-check
/* global document, URL */

import * as api from './api.js';
import { html, render } from './format.js';
import { nameOf } from './words.js';

/**
 * @param {{ group: string, app: string, identity: { name: string } | undefined }} application
 * @param {boolean} anonymous
 */
export async function download({ group, app, identity }, anonymous) {
  render('recorded', 'Recording …');
  try {
    const link = document.createElement('a');
    link.href = URL.createObjectURL(await api.download('/recording', { group, app, anonymous }));
    link.download = `${anonymous ? 'anonymous' : nameOf({ app, identity })}.recording.gz`;
    link.click();
    URL.revokeObjectURL(link.href);
    render('recorded', html`Play it with <code>optimizer decisions replay ${link.download}</code>.`);
  } catch (problem) {
    render('recorded', html`<span class="bad">There is no recording: ${/** @type {Error} */ (problem).message}.</span>`);
  }
}
