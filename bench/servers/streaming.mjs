// @ts-check
// ?millis=N holds one of four connections to a dependency. ?events=N streams an event each second, and holds none.
// ?rounds=N hashes a password so often.
// A second port, if one is given, exports the use of the connections.
import { pbkdf2Sync } from 'node:crypto';
import { createServer } from 'node:http';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { URL } from 'node:url';

const connections = 4;
let free = connections;
let busySeconds = 0;
/** @type {Array<(connection: unknown) => void>} */
const waiting = [];

/** @param {number} millis */
async function callDependency(millis) {
  if (--free < 0) await new Promise((resolve) => waiting.push(resolve));
  const begin = process.uptime();
  await sleep(millis);
  busySeconds += process.uptime() - begin;
  free++;
  waiting.shift()?.(true);
}

const server = createServer(async (request, response) => {
  const query = new URL(request.url ?? '/', 'http://localhost').searchParams;
  if (query.has('millis')) await callDependency(Number(query.get('millis')));
  if (query.has('rounds')) pbkdf2Sync('password', 'salt', Number(query.get('rounds')), 32, 'sha256');
  response.setHeader('Content-Type', query.has('events') ? 'text/event-stream' : 'text/plain');
  for (let left = Number(query.get('events')); left > 0 && server.listening; left--) {
    response.write(`data: ${left}\n\n`);
    await sleep(1000);
  }
  response.end('\n');
});
// Traefik keeps an idle connection for 90 s.
server.keepAliveTimeout = 120_000;
server.listen(Number(process.argv[2]), '127.0.0.1');
process.on('SIGTERM', () => server.close());

if (process.argv[3]) {
  const metrics = createServer((_, response) => {
    response.setHeader('Content-Type', 'text/plain; version=0.0.4');
    response.end(`dependency_connections_max ${connections}\ndependency_connections_busy_seconds_total ${busySeconds}\n`);
  });
  metrics.listen(Number(process.argv[3]), '127.0.0.1');
  server.on('close', () => metrics.close());
}
