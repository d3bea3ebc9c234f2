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

test('what would lose its contents is refused', () => {
  class Secret {
    #number = 1;

    get number() {
      return this.#number;
    }
  }
  for (const value of [
    /a/, Object.assign(new Error('a'), { code: 1 }), new WeakMap(), Float64Array.of(1), Object(1), Object('a'),
    new URLSearchParams('a=1'), new Blob(['a']), [1].values(), new Secret(), new Date(NaN), new Set([1, true]),
    new Set([Tuple.of(1), Tuple.of(1n)]), new Map([[new Date(0), 1], [new Date(0), 2]]), new Set([null, undefined]),
  ]) assert.throws(() => encode({ value }), TypeError, String(value));
  assert.equal(encode([new (class {})(), new (class { a = 1; b() {} })(), new Set([1, '1', false])]),
    '[{},{"a":1},{"$set":[1,"1",false]}]');
});
