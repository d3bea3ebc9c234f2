// Calls the keys of Bank.
import assert from 'node:assert/strict';
import process from 'node:process';
import { connect } from '../../../../clients/node/index.js';

const holdfast = await connect(process.argv[2], { key: process.argv[3] });
const key = "node a/b%41*'ü\n";
const account = holdfast.actor('account', key);

assert.equal(await account.pay(10), 10);
assert.equal(await account.pay(1, 'tea'), 11);
assert.equal(await account.with({ idempotencyKey: 'once' }).pay(2), 13);
assert.equal(await account.with({ idempotencyKey: 'once' }).pay(2), 13);
await assert.rejects(account.pay(-99), { type: 'io.holdfast.cli.keys.Bank$Overdrawn' });
assert.equal(await account.owner_name(), key);
await account.open('8001', '19.90', new Date('2026-03-01T10:00Z'), 'gold_plus');
await holdfast.mend('account', key, { balance: 20 });
assert.equal((await holdfast.state('account', key)).state.creditLine, '19.90');
assert.equal(await account.balance(), 20);
for (const builtIn of ['counter', 'queue']) {
  const tally = holdfast.actor(builtIn, 'node');
  assert.deepEqual([await tally.add('a'), await tally.add('b'), await tally.get()], ['a', 'ab', 'ab']);
}
await holdfast.close();
console.log('all answers fit');
