import assert from 'node:assert/strict';
import { test } from 'node:test';
import { errorOf } from '../lib/link.js';

test('only the fields of an error say whether the call came late, and whether its object has expired', () => {
  const read = (message, fields) => {
    const { late, expired } = errorOf({ error: { code: 'ObjectGone', message, about: 'a', ...fields } });
    return [late, expired];
  };
  assert.deepEqual(read('other words', { late: true }), [true, false]);
  assert.deepEqual(read('other words', { expired: true }), [false, true]);
  assert.deepEqual(read("the object 'a' has expired: 'a' is gone; ask for the name again"), [false, false]);
});
