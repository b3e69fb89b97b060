// For a load that is CPU: what a replica uses, and the ceiling that it should stay below.
// @ts-check

import { figure, html, percent, rate } from './format.js';

/** @typedef {{ used: number, request: number, percent?: number, idle_percent: number, ceiling_percent: number, ceiling_basis: keyof typeof BASIS }} Cpu */

const BASIS = {
  typed: 'as max_cpu_utilization says',
  target: 'the target of the autoscaler that ran before',
  history: 'the 99th percentile of what replicas have run at',
  default: 'until a day is known; no count falls meanwhile',
  limit: '90 % of the use at which a replica is full',
};

/** @param {Cpu} cpu */
export function card(cpu) {
  const idle = cpu.idle_percent > 0 ? `; an idle one uses ${percent(cpu.idle_percent / 100)}` : '';
  /** @type {[string, string, string, string]} */
  const warm = cpu.percent === undefined
    ? ['A warm replica', 'Not known', 'none has run for three minutes', '']
    : ['A warm replica', percent(cpu.percent / 100), `of its CPU request${idle}`, cpu.percent > cpu.ceiling_percent ? 'warn' : 'good'];
  return html`<h2>The CPU</h2><dl>
    ${figure(['In use', rate(cpu.used), 'by all replicas that serve', ''])}
    ${figure(warm)}
    ${figure(['Ceiling', percent(cpu.ceiling_percent / 100), BASIS[cpu.ceiling_basis], ''])}</dl>`;
}
