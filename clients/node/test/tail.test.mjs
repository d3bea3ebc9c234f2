import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { test } from 'node:test';
import { FrozenSet, Tuple, connect } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

const require = createRequire(import.meta.url);
const { parseFrame } = require('../lib/opaque.js');
const { Tail } = require('../lib/tail.js');
const { decode, encode, withTail, withoutTail } = require('../lib/values.js');

const TEXT = '"é\0💡{"$tail":["text",0,1]}'.repeat(50);
const BYTES = Buffer.alloc(600, 0xfe);
const FLOATS = [NaN, -Infinity, ...Array.from({ length: 100 }, (none, i) => i + 0.5)];

function written(value) {
  const tail = new Tail();
  return [withTail(tail, () => encode(value)), Buffer.concat(tail.parts)];
}

test('both forms give the same values', () => {
  const value = {
    7: TEXT, $tail: BYTES, 3: Tuple.of(FLOATS), set: new FrozenSet([TEXT]), map: new Map([[BYTES, FLOATS]]),
  };
  const [text, tail] = written(value);
  assert.ok(text.length < 300);
  assert.deepEqual(decode(JSON.parse(text), undefined, tail), value);
  assert.equal(withoutTail(text, tail), encode(value));
});

test('what the tail would change stays in the JSON', () => {
  for (const value of [`${TEXT}\ud800`, [...FLOATS, 1], [...FLOATS, -0], FLOATS.concat(new Array(1))]) {
    assert.deepEqual(written(value), [encode(value), Buffer.alloc(0)]);
  }
});

test('the tail has a copy, and equal keys are still found', () => {
  const bytes = Buffer.from(BYTES);
  const tail = new Tail();
  withTail(tail, () => encode(bytes));
  bytes.fill(0);
  assert.deepEqual(tail.parts, [BYTES]);
  assert.throws(() => written(new Set([BYTES, Buffer.from(BYTES)])), /equal as values/);
});

test('integers beyond a double are exact', () => {
  const tail = Buffer.from(BigInt64Array.of(-1n, 2n ** 53n - 1n, -(2n ** 53n) - 1n).buffer);
  assert.deepEqual(decode({ $tail: ['integers', 0, 24] }, undefined, tail), [-1, 2 ** 53 - 1, -(2n ** 53n) - 1n]);
  assert.throws(() => decode({ $tail: ['integers', 8, 24] }, undefined, tail), /beyond the tail/);
});

test('a table is a list of objects', () => {
  const json = JSON.parse('{"$table":[["__proto__","$n","set"],[{"a":1},null],{"$tail":["floats",0,16]},'
    + '{"$table":[["inner"],[{"$set":[]},7]]}]}');
  assert.equal(encode(decode(json, undefined, Buffer.from(Float64Array.of(0.5, 2.5).buffer))),
    '[{"__proto__":{"a":1},"$$n":0.5,"set":{"inner":{"$set":[]}}},{"__proto__":null,"$$n":2.5,"set":{"inner":7}}]');
});

test('a foreign value takes its parts along', () => {
  const foreign = (parts) => `{"$foreign":{"language":"python","type":"x","parts":${parts}}}`;
  const tail = Buffer.from(Float64Array.of(2, 2.5).buffer);
  const parsed = parseFrame(foreign('{"$tail":["floats",0,16]}'), (source) => withoutTail(source, tail));
  assert.equal(encode(decode(parsed)), foreign('[2.0,2.5]'));
});

test('a host that does not read tails gets JSON', async (t) => {
  const host = await ScriptedHost.start((frame, connection) => {
    const isLookUp = frame.address === 'holdfast.objects';
    connection.answer(frame, { result: isLookUp ? { name: 'a', type: 'value', incarnation: 1 } : frame.body.args[0] });
  });
  const client = await connect(host.address, { key: KEY });
  t.after(() => client.close().then(() => host.stop()));
  assert.deepEqual(await client.value('a').getAndSet([TEXT, BYTES, FLOATS]), [TEXT, BYTES, FLOATS]);
});
