// The client of bench/python/state_bench.py: actor_calls.mjs HOST:PORT KEYFILE. Each line of its input is a round, as
// JSON. It keeps 64 calls in flight among the round's actors, and answers with a line: the calls and their seconds.
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { connect } from '../../clients/node/index.js';

const IN_FLIGHT = 64;
const [address, keyFile] = process.argv.slice(2);
const holdfast = await connect(address, { key: readFileSync(keyFile, 'utf8').trim() });
await holdfast.counter('told').add(0);
let next = 0;

/** With `ms`, the argument goes through the numbers of the records. Without it, each actor gets their count, once. */
async function round({ type, records, actors, method, ms }) {
  const proxies = Array.from({ length: actors }, (_, key) => holdfast.actor(type, `${records}-${key}`));
  const start = performance.now();
  let calls = 0;
  await Promise.all(Array.from({ length: IN_FLIGHT }, async () => {
    while (ms ? performance.now() - start < ms : calls < actors) {
      calls++;
      next++;
      await proxies[next % actors][method](ms ? Math.floor(next / actors) % (records || 100) : records);
    }
  }));
  return { calls, seconds: (performance.now() - start) / 1_000 };
}

for await (const line of createInterface({ input: process.stdin })) {
  console.log(JSON.stringify(await round(JSON.parse(line))));
}
await holdfast.close();
