// Downloads the recording of an application.
// @ts-check
/* global document, URL */

import * as api from './api.js';
import { html, render } from './format.js';

/**
 * @param {{ group: string, app: string }} application
 * @param {boolean} anonymous
 */
export async function download({ group, app }, anonymous) {
  render('recorded', 'Recording …');
  try {
    const link = document.createElement('a');
    link.href = URL.createObjectURL(await api.download('/recording', { group, app, anonymous }));
    link.download = `${anonymous ? 'anonymous' : app}.recording.gz`;
    link.click();
    URL.revokeObjectURL(link.href);
    render('recorded', html`Play it with <code>optimizer decisions replay ${link.download}</code>.`);
  } catch (problem) {
    render('recorded', html`<span class="bad">There is no recording: ${/** @type {Error} */ (problem).message}.</span>`);
  }
}
