// @ts-check
// ?millis=N holds one of four connections to a dependency. ?events=N streams an event each second, and holds none.
import { createServer } from 'node:http';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { URL } from 'node:url';

let free = 4;
/** @type {Array<(connection: unknown) => void>} */
const waiting = [];

/** @param {number} millis */
async function callDependency(millis) {
  if (--free < 0) await new Promise((resolve) => waiting.push(resolve));
  await sleep(millis);
  free++;
  waiting.shift()?.(true);
}

const server = createServer(async (request, response) => {
  const query = new URL(request.url ?? '/', 'http://localhost').searchParams;
  if (query.has('millis')) await callDependency(Number(query.get('millis')));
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
