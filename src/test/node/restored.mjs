// A client that outlives a restore: restored.mjs HOST:PORT KEY. See RestoredSessionsTest.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from '../../../clients/node/index.js';

const [at, key] = process.argv.slice(2);
const holdfast = await connect(at, { key, lease: 600_000, patience: 600_000 });
const later = holdfast.lock('node later');

await holdfast.lock('node earlier').using(async () => {
  console.log('HOLDS');
  await once(process.stdin, 'data');
  process.stdin.destroy();
});
await assert.rejects(later.using(async (hold) => {
  console.log('EXCHANGED');
  await once(hold.signal, 'abort');
}), { code: 'NotOwner' });
assert.equal(await later.using(() => 'held again'), 'held again');
await holdfast.close();
