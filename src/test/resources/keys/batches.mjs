// Makes batches over the keys and the durable objects of ClientBatchesTest.
import assert from 'node:assert/strict';
import process from 'node:process';
import { connect } from '../../../../clients/node/index.js';

const open = () => connect(process.argv[2], { key: process.argv[3] });
const transfer = (holdfast, amount, options) => holdfast.batch((together) => {
  together(holdfast.actor('account', 'node-to')).pay(amount);
  together(holdfast.actor('account', 'node-from')).pay(-amount, 'transfer');
}, options);

const holdfast = await open();
await assert.rejects(transfer(holdfast, 99), { type: 'io.holdfast.cli.keys.Bank$Overdrawn' });
assert.equal(await holdfast.actor('account', 'node-to').balance(), 4);
assert.deepEqual(await transfer(holdfast, 4, { idempotencyKey: 'shared' }), [4, 6], 'the batch that Java has made');
await assert.rejects(transfer(holdfast, 5, { idempotencyKey: 'shared' }), { code: 'BadArguments' });
await assert.rejects(transfer(holdfast, 1, { idempotencyKey: undefined }), TypeError);

for (const client of [holdfast, await open()]) {
  assert.deepEqual(await transfer(client, 1, { idempotencyKey: 'own' }), [5, 5]);
  const till = await client.find('till-node');
  assert.equal(await till.with({ idempotencyKey: 'call' }).pay(5), 5);
  const order = client.actor('order', 'node');
  assert.deepEqual(await order.with({ idempotencyKey: 'one' }).batch((calls) => {
    calls.cancel(7);
    calls.release();
  }), [null, null]);
  assert.deepEqual(await client.batch((together) => {
    together(order).release();
    together(client.counter('sold-node')).add(together(till).pay(1));
  }, { idempotencyKey: 'mixed' }), [null, 6, 6]);
  assert.deepEqual(await order.notes(), ['cancelled 7', 'released', 'released']);
  await client.close();
}
console.log('all answers fit');
