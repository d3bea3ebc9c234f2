// A slow object holds up only its own callers.
import assert from 'node:assert/strict';
import { EventEmitter, on } from 'node:events';
import { test } from 'node:test';
import { getHeapStatistics } from 'node:v8';
import { connect, Reference } from '../index.js';
import { CallNumbers } from '../lib/call-numbers.js';
import { Lanes } from '../lib/lanes.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

const LIMIT = 100; // of calls in flight
const REFUSED = { code: 'Unavailable', message: /did not run.*Await earlier calls/ };
const ignore = () => {};

/** A client that has used up its limit at the counter 'slow'. */
async function flooded(t) {
  const events = new EventEmitter();
  const calls = on(events, 'call', { signal: AbortSignal.timeout(10_000) });
  const host = await ScriptedHost.start((frame, connection) => {
    if (frame.type === 'ping') connection.say({ type: 'pong' });
    else events.emit('call', { ...frame.body, answer: () => connection.answer(frame, { result: 0 }) });
  }, { calls: LIMIT + 1, spare_calls: 70 });
  const holdfast = await connect(host.address, { key: KEY });
  t.after(() => holdfast.close().then(() => host.stop()));
  const counter = (name) => holdfast.at(new Reference(name, 'counter', 1));
  const arrived = async (amount) => {
    const { value: [call] } = await calls.next();
    assert.deepEqual(call.args, [amount]);
    return call;
  };
  const flood = [];
  for (let i = 0; i < LIMIT; i++) counter('slow').add(0).catch(ignore);
  while (flood.length < LIMIT) flood.push(await arrived(0));
  return { counter, arrived, endFlood: () => flood.forEach((call) => call.answer()) };
}

function add(lanes, name, count = 1, fields = {}) {
  const calls = Array.from({ length: count }, () => ({ name, op: 'add', args: '[]', ...fields }));
  calls.forEach((call) => lanes.add(call));
  return calls;
}

function taken(lanes) {
  let names = '';
  for (let call = lanes.take(); call; call = lanes.take()) names += call.name;
  return names;
}

test('a neighbour passes the flood, but a child does not', async (t) => {
  const { counter, arrived, endFlood } = await flooded(t);
  ['slow', `slow*${'c'.repeat(16)}`, 'other'].forEach((name, i) => counter(name).add(i + 1).catch(ignore));
  await arrived(3);
  endFlood();
  await arrived(1);
  await arrived(2);
});

test('a call that ends while it waits is never sent, and a late one has its remaining time', async (t) => {
  const { counter, arrived, endFlood } = await flooded(t);
  const abort = new AbortController();
  const cancelled = counter('slow').with({ signal: abort.signal }).add(1);
  const late = counter('slow').with({ timeout: 500 }).add(2);
  counter('slow').with({ timeout: 60_000 }).add(3).catch(ignore);
  abort.abort();
  await assert.rejects(cancelled);
  const now = performance.now() + 1_000;
  t.mock.method(performance, 'now', () => now);
  endFlood();
  const [, sent] = await Promise.all([assert.rejects(late, { code: 'Timeout', mayHaveRun: false }), arrived(3)]);
  assert.ok(sent.timeout <= 59_000);
});

test('objects take turns at the spare calls', () => {
  for (const [spare, expected] of [[0, ''], [6, 'ababab'], [512, 'ab'.repeat(64)]]) {
    const lanes = new Lanes();
    lanes.grant({ calls: LIMIT + 1, spare_calls: spare });
    for (const name of 'sab') add(lanes, name, 2 * LIMIT);
    assert.equal(taken(lanes), 's'.repeat(LIMIT) + expected);
  }
});

for (const [what, count, length] of [
  ['number', 100_000, 2], ['bytes', 1_000, Math.ceil(getHeapStatistics().heap_size_limit / 8_000)],
]) {
  test(`calls have a limit in ${what}, which spares neighbours and releases`, () => {
    const lanes = new Lanes();
    const fields = { args: 'x'.repeat(length) };
    const flood = add(lanes, 'slow', count, fields);
    assert.throws(() => add(lanes, 'slow'), REFUSED);
    for (let i = 0; i < 25; i++) add(lanes, `other${i}`, count / 100, fields);
    assert.throws(() => add(lanes, 'last'), REFUSED);
    add(lanes, 'slow', 1, { op: 'put_back', persists: true });
    add(lanes, 'slow', 1, { op: 'release' });
    flood.forEach((call) => lanes.remove(call));
    add(lanes, 'slow', count / 2, fields);
  });
}

test('open stays full while the floor is stuck', () => {
  const numbers = new CallNumbers();
  const from = (first) => Array.from({ length: 256 }, (_, i) => first + i).join();
  for (let i = 0; i < 4_000; i++) numbers.next();
  for (let i = 0; i < 2_000; i++) numbers.answered(numbers.next());
  assert.equal(numbers.openText, from(1));
  numbers.answered(1);
  assert.equal(numbers.openText, from(2));
});
