import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { actorName } from '../lib/actor-names.js';

const vectors = JSON.parse(readFileSync(new URL('../../contract/names/actor-keys.json', import.meta.url), 'utf8'));

test('each key has its name', () => {
  for (const { key, name } of vectors.keys) assert.equal(actorName('cart', key), name);
});

test('the listed code points are escaped, and no others', () => {
  const listed = vectors.escaped.flatMap((range) => {
    const [first, last = first] = range.split('-').map((end) => parseInt(end, 16));
    return Array.from({ length: last - first + 1 }, (_, i) => first + i);
  });
  const escaped = [];
  for (let point = 0; point <= 0x10FFFF; point++) {
    const key = String.fromCodePoint(point);
    if (actorName('cart', key) !== `cart/${key}`) escaped.push(point);
  }
  assert.deepEqual(escaped, listed);
});

test('a whole number is written in decimal', () => {
  assert.equal(actorName('cart', -7), 'cart/-7');
  assert.equal(actorName('cart', 2n ** 64n), 'cart/18446744073709551616');
});

test('other keys and types are refused', () => {
  for (const [type, key] of [['cart'], ['cart', 1.5], ['cart', 2 ** 53], ['cart', true], ['a/b', 1], ['', 1], [1, 1]]) {
    assert.throws(() => actorName(type, key), { name: 'TypeError', message: /of an actor is text/ });
  }
});
