import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';
import { Float, FrozenSet, Opaque, Reference, Tuple } from '../index.js';

const { decode, encode } = createRequire(import.meta.url)('../lib/values.js');

test('every kind of value returns as it was written', () => {
  for (const text of [
    'null', 'true', '7', '-2.5', '-0.0', '"ü\\n"', '[1,[]]', '{"a":{"b":[null]}}', '{"$$a":1,"b":{"$$$c":2}}',
    '{"$bytes":"AP8="}', '{"$tuple":[1,{"$tuple":[]}]}', '{"$set":[1,"x"]}', '{"$frozenset":[{"$tuple":[2]}]}',
    '{"$int":"9007199254740993"}', '{"$float":"nan"}', '{"$float":"-inf"}', '{"$dict":[[1,"one"],[null,{"$set":[]}]]}',
    '{"$datetime":"2026-01-31T12:00:00.000001+02:00"}', '{"$ref":{"name":"jobs","type":"queue","incarnation":3}}',
    '{"$foreign":{"language":"python","type":"decimal.Decimal","parts":"12.50"}}', '{"__proto__":{"$int":"1"}}',
  ]) assert.equal(encode(decode(JSON.parse(text))), text);
});

test('what JavaScript makes of them', () => {
  assert.deepEqual(decode(JSON.parse('{"a":{"$tuple":[1]},"$$b":{"$bytes":"AQ=="}}')), {
    a: Tuple.of(1), $b: Buffer.of(1),
  });
  assert.ok(Array.isArray(Tuple.of(1, 2).map((each) => each)) && !(Tuple.of(1, 2).map(String) instanceof Tuple));
  assert.equal(encode({ a: undefined, b: [undefined], url: new URL('http://a/') }), '{"b":[null],"url":"http://a/"}');
  assert.equal(encode([2, 2.5, 1e21, Infinity].map((each) => new Float(each))), '[2.0,2.5,1e+21,{"$float":"inf"}]');
  assert.equal(encode(2 ** 53), '{"$int":"9007199254740992"}');
  assert.equal(encode(new Map([[Tuple.of('a'), new FrozenSet([1])]])),
    '{"$dict":[[{"$tuple":["a"]},{"$frozenset":[1]}]]}');
  const changed = decode({ $datetime: '2026-01-31T12:00:00.000001+02:00' });
  changed.setUTCFullYear(2027);
  assert.equal(encode(changed), '{"$datetime":"2027-01-31T10:00:00.000+00:00"}');
  assert.ok(decode({ $new: 1 }) instanceof Opaque);
  assert.deepEqual(decode({ $ref: { name: 'a', type: 'queue', incarnation: 1 } }), new Reference('a', 'queue', 1));
});

test('what has no value is refused', () => {
  const circle = [];
  circle.push(circle);
  assert.throws(() => encode(circle), /contains itself/);
  assert.throws(() => encode({ a: () => 1 }), /a function is no value/);
  assert.throws(() => encode([Symbol('s')]), /a symbol is no value/);
  assert.throws(() => encode(Promise.resolve(1)), /await it first/);
});

test('all kinds of raw memory are bytes', () => {
  const { buffer } = Uint8Array.of(1, 2, 3);
  assert.deepEqual(decode(JSON.parse(encode([buffer, new DataView(buffer, 1, 1), new SharedArrayBuffer(1)]))),
    [Buffer.of(1, 2, 3), Buffer.of(2), Buffer.of(0)]);
});

test('huge numbers, a negative zero and objects of another context come back equal', () => {
  const foreign = runInNewContext('[new Map([[1, 2]]), new Set([1]), Uint8Array.of(1), {}]');
  assert.deepEqual(decode(JSON.parse(encode([1e20, -Number.MAX_VALUE, new Float(-0), foreign]))),
    [1e20, -Number.MAX_VALUE, -0, [new Map([[1, 2]]), new Set([1]), Buffer.of(1), {}]]);
});

class Secret {
  #number = 1;

  get number() {
    return this.#number;
  }
}

const HIDDEN = [/a/, new WeakMap(), Object(1), new URLSearchParams('a=1'), [1].values(), new Secret()];

test('what would lose all its contents is refused', () => {
  for (const value of [...HIDDEN, new Date(NaN)]) assert.throws(() => encode(value), TypeError, String(value));
  assert.equal(encode([new (class {})(), new (class { a = 1; b() {} })(), new Set([1, '1', false])]),
    '[{},{"a":1},{"$set":[1,"1",false]}]');
});

test('so is a value that would lose a part', () => {
  for (const value of HIDDEN) {
    for (const outer of [{ job: 7, value }, [value], new Map([[1, value]]), new Set([value])]) {
      assert.throws(() => encode(outer), /its contents would be lost.*toJSON/);
    }
  }
  for (const equal of [new Set([1, true]), new Map([[Tuple.of(1), 1], [Tuple.of(1), 2]])]) {
    assert.throws(() => encode(equal), /the host would keep only one/);
  }
});

test('JSON.stringify gives the text of a literal, and the tagged form of any other opaque value', () => {
  const [price, other] = ['decimal.Decimal', 'shop.Cart'].map((type) => ({
    $foreign: { language: 'python', type, parts: '19.90' },
  }));
  const read = decode(structuredClone({ price, other }));
  assert.equal(JSON.stringify(read), JSON.stringify({ price: '19.90', other }));
  assert.equal(encode(read), JSON.stringify({ price, other }));
});

test('an error is a dict of its fields, its name and its message', () => {
  class Declined extends RangeError {
    name = 'Declined';
    code = 402;
  }
  const circle = new Error('a', { cause: 1 });
  circle.cause = circle; // it stays hidden, as the stack does
  const named = { name: 'Error', message: 'a' };
  for (const [error, stored] of [
    [new Error('a'), named], [circle, named], [runInNewContext('new Error("a")'), named],
    [new Declined('a'), { name: 'Declined', code: 402, message: 'a' }],
    [new DOMException('a', 'AbortError'), { name: 'AbortError', message: 'a' }],
    [Object.assign(new Error('a'), { cause: new Error('a'), $at: 1 }), { cause: named, $$at: 1, ...named }],
    [Object.assign(new Error('a'), { toJSON: () => 'its own' }), 'its own'],
  ]) {
    assert.deepEqual(JSON.parse(encode(error)), stored);
    assert.deepEqual(JSON.parse(encode({ job: 7, error })), { job: 7, error: stored });
  }
});

test('typed arrays and other built-in objects with fields are dicts of these', () => {
  for (const type of [Int8Array, Uint8ClampedArray, Int16Array, Uint16Array, Int32Array, Uint32Array, Float32Array,
    Float64Array]) assert.deepEqual([encode(type.of(1, 2)), encode(type.of())], ['{"0":1,"1":2}', '{}']);
  for (const type of [BigInt64Array, BigUint64Array]) assert.equal(encode(type.of(1n)), '{"0":{"$int":"1"}}');
  assert.equal(encode(Object('ab')), '{"0":"a","1":"b"}');
  for (const value of [/a/, Object(1)]) assert.equal(encode(Object.assign(value, { a: 1 })), '{"a":1}');
});
