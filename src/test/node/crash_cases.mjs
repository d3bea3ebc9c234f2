// 32 busy tasks of 4 clients, while their host is killed again and again: crash_cases.mjs HOST:PORT KEY_HEX
// Says 'ROUND' to each line on standard input, when each task has had more turns; at the end of the input it says
// 'RIGHT', or what is wrong.
import assert from 'node:assert/strict';
import { createInterface } from 'node:readline';
import { connect } from '../../../clients/node/index.js';
import { random } from '../../../clients/node/test/seeds.mjs';

const CLIENTS = 4;
const TURNS_OF_A_ROUND = 3;
const LONGEST_RESTART_MS = 120_000; // on a busy machine, longer than the default deadline of a call
const [address, key] = process.argv.slice(2);

let going = true;
let look = () => {}; // after each turn
const sums = [];
const put = [];
const got = [];
let entries = 0; // under the lock

/** What each task does once. Each call must run exactly once, whatever happens to the host. */
const WORK = [
  async ({ counter }) => sums.push(await counter.add()),
  async ({ counter }) => sums.push(await counter.add()),
  async ({ queue }) => {
    const item = put.length;
    put.push(item);
    await queue.put(item);
  },
  async ({ queue }) => {
    const abort = new AbortController();
    const timer = setTimeout(() => abort.abort(), 10 * random());
    try {
      got.push(await queue.with({ signal: abort.signal }).get());
    } catch (error) {
      if (error !== abort.signal.reason) throw error; // else nothing was taken
    } finally {
      clearTimeout(timer);
    }
  },
  async ({ dict }, task) => {
    const before = await dict.get(task);
    assert.equal(await dict.put(task, (before ?? 0) + 1), before);
  },
  async ({ lock, dict }) => lock.using(async (hold) => {
    const guarded = dict.with({ guard: hold });
    await guarded.set('entries', (await guarded.get('entries') ?? 0) + 1);
    entries++;
  }),
  async ({ list }) => list.append(await list.length()),
  async ({ semaphore }) => {
    assert.equal(await semaphore.acquire(), true);
    await semaphore.release();
  },
];

const clients = await Promise.all(Array.from({ length: CLIENTS }, () =>
  connect(address, { key: Buffer.from(key, 'hex'), lease: LONGEST_RESTART_MS, patience: LONGEST_RESTART_MS })));
const done = [];
const tasks = clients.flatMap((client, i) => {
  const objects = {
    counter: client.counter('sum'), queue: client.queue('jobs'), dict: client.dict('table'), list: client.list('log'),
    lock: client.lock('door'), semaphore: client.semaphore('permits', { value: 3 }),
  };
  for (const name in objects) objects[name] = objects[name].with({ timeout: LONGEST_RESTART_MS });
  return WORK.map(async (work, j) => {
    const task = i * WORK.length + j;
    for (done[task] = 0; going; look()) {
      await work(objects, task);
      done[task]++;
    }
  });
});

Promise.all(tasks).catch((error) => {
  console.log(`WRONG: ${error.stack}`);
  process.exit(1);
});

for await (const line of createInterface({ input: process.stdin })) {
  const before = [...done];
  await new Promise((resolve) => {
    look = () => done.every((turns, task) => turns >= before[task] + TURNS_OF_A_ROUND) && resolve();
  });
  console.log(`ROUND ${line}`);
}

going = false;
const [client] = clients;
await Promise.all(tasks);
got.push(...await client.queue('jobs').drain());
const ascending = (numbers) => numbers.sort((one, other) => one - other);
assert.deepEqual(ascending(sums), sums.map((_, i) => i + 1), 'each sum was returned once');
assert.equal(await client.counter('sum').get(), sums.length);
assert.deepEqual(ascending(got), put, 'each item was taken once');
assert.equal(await client.dict('table').get('entries'), entries, 'one task at a time had the lock');
await Promise.all(clients.map((each) => each.close()));
console.log(`RIGHT after ${done.reduce((sum, turns) => sum + turns)} turns`);
