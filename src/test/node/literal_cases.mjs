// Values that Java and Python have stored, and JavaScript has no type for: node literal_cases.mjs ADDRESS KEY
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from 'node:util';
import { connect } from '../../../clients/node/index.js';

const holdfast = await connect(process.argv[2], { key: process.argv[3] });
const literals = await holdfast.list('literals').copy();
const instances = await holdfast.list('instances').copy();

for (const [value, text] of literals) {
  await test(`${text} is its text, and a key`, async () => {
    assert.deepEqual([String(value), `${value}`, '' + value], [text, text, text]);
    assert.ok(inspect({ sale: { value } }).includes(text));
    assert.equal(await holdfast.actor('keeper', value).with({ idempotencyKey: value }).keep(text), text);
    assert.equal((await holdfast.state('keeper', value)).key, text);
    assert.equal((await holdfast.counter(value).reference()).name, text);
    assert.equal((await (await holdfast.find(value)).reference()).name, text);
    assert.equal(JSON.stringify(value), JSON.stringify(text));
  });
}

await test('decimals compare as numbers', () => {
  const [less, more] = ['9.5', '19.90'].map((wanted) => literals.find(([, text]) => text === wanted)[0]);
  assert.ok(less < more);
  assert.equal(Number(more), 19.9);
});

await test('other instances and references have different strings, and are not keys', async () => {
  const all = [...instances, await holdfast.list('literals').reference(), await holdfast.list('instances').reference()];
  assert.equal(new Set(all.map(String)).size, all.length);
  for (const value of all) assert.throws(() => holdfast.actor('keeper', value), /key of an actor/);
});

await holdfast.list('literals-again').extend(literals);
await holdfast.list('instances-again').extend(instances);
await holdfast.close();
