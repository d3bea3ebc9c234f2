import assert from 'node:assert/strict';
import { test } from 'node:test';
import { backoffMs } from '../lib/backoff.js';

test('the pause doubles up to the longest', () => {
  assert.deepEqual([0, 1, 2, 3, 4].map((earlier) => backoffMs(20, 100, earlier)), [20, 40, 80, 100, 100]);
});

test('no count overflows', () => {
  for (const earlier of [32, 64, 1_024, Number.MAX_SAFE_INTEGER]) {
    assert.equal(backoffMs(20, 100, earlier), 100);
    assert.equal(backoffMs(0, 100, earlier), 0);
  }
});
