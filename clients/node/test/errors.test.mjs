import assert from 'node:assert/strict';
import { test } from 'node:test';
import { errorOf } from '../lib/link.js';
import { cameLate } from '../lib/versions.js';

test('the fields of an error say whether the call came late, and without them its sentence does', () => {
  const late = (message, fields) => cameLate(errorOf({ error: { code: 'ObjectGone', message, ...fields } }));
  const gone = "the object 'a' is gone; ask for the name again to get a new one";
  assert.equal(late('other words', { about: 'a', late: true }), true);
  assert.equal(late('other words'), false);
  assert.equal(late(gone, { about: 'a' }), false);
  assert.equal(late(gone), true);
});
