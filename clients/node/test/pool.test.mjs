import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect, errors } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

/**
 * A test with a pool whose calls stay open until the test answers them.
 *
 * @param {string} name
 * @param {(pool: object, sent: () => Promise<object[]>) => Promise<void>} check `sent` gives all calls so far
 */
function withPool(name, check) {
  test(name, async () => {
    const calls = [];
    const host = await ScriptedHost.start((frame, connection) => {
      const answer = (result) => connection.answer(frame, { result });
      const { op, replyAddress } = frame.body ?? {};
      if (op === 'call') calls.push({ ...frame.body, answer, refuse: (code) => connection.refuse(frame, code) });
      else if (op) answer({ name: 'workers', type: 'pool', incarnation: 1 });
      if (frame.address === 'holdfast.cancel') calls.find(({ call }) => `${call}` === replyAddress).refuse('Cancelled');
    });
    const holdfast = await connect(host.address, { key: KEY });
    const pool = holdfast.pool('workers');
    try {
      // These round trips bring the earlier answers, and deliver the calls that those have caused.
      await check(pool, () => pool.offered().then(() => pool.offered()).then(() => pool.offered()).then(() => calls));
    } finally {
      await holdfast.close();
      await host.stop();
    }
  });
}

function* endless() {
  for (let item = 0; ; item++) yield item;
}

withPool('map keeps the order of the items, and limits the calls in flight', async (pool, sent) => {
  const results = pool.map('sum', new Set([[1, 2], [3], [4]]), { concurrency: 2, tries: 1 });
  const calls = await sent();
  assert.deepEqual(calls.map(({ args }) => args), [['sum', [[1, 2]], {}, 1], ['sum', [[3]], {}, 1]]);
  calls[1].answer('second');
  (await sent())[2].answer('third');
  calls[0].answer('first');
  assert.deepEqual(await results, ['first', 'second', 'third']);
  assert.deepEqual(await pool.map('sum', []), []);
});

withPool('the calls of map have only the deadline that the program sets', async (pool, sent) => {
  const results = [pool.map('slow', [1]), pool.with({ timeout: 60_000 }).map('slow', [2])];
  const calls = await sent();
  assert.deepEqual(calls.map(({ timeout }) => timeout > 0), [false, true]);
  calls.forEach(({ answer }) => answer(0));
  await Promise.all(results);
});

withPool('the first failure cancels the other calls, and closes the iterator', async (pool, sent) => {
  const items = endless();
  const results = pool.map('square', items, { concurrency: 3 });
  (await sent())[1].refuse('BadArguments');
  await assert.rejects(results, errors.BadArguments);
  assert.equal((await sent()).length, 3);
  assert.ok(items.next().done);
});

withPool('a signal ends map', async (pool, sent) => {
  const stop = new AbortController();
  const results = pool.with({ signal: stop.signal }).map('square', endless());
  await sent();
  stop.abort(new RangeError('enough'));
  await assert.rejects(results, /enough/);
  await assert.rejects(pool.with({ signal: stop.signal }).map('square', [1]), /enough/);
});

withPool('map refuses wrong arguments before it sends anything', async (pool, sent) => {
  for (const concurrency of [0, 1.5, 1_001]) await assert.rejects(pool.map('f', [1], { concurrency }), /1 to 1000/);
  await assert.rejects(pool.map('f', [1], { chunksize: 2 }), /no option 'chunksize'/);
  await assert.rejects(pool.map(Math.sqrt, [1]), /name of a function/);
  await assert.rejects(pool.map('f', 7), /iterable/);
  assert.deepEqual(await sent(), []);
});
