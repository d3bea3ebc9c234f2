// A job that still runs is not given back, unless its loop has chosen a time limit.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { consume } from '../lib/consumer.js';
import { SESSION } from '../lib/shared-object.js';

for (const [timeLimit, end] of [[undefined, 'acknowledge'], [600_000, 'fail']]) {
  test(`a job of a day with the time limit ${timeLimit} ends with ${end}`, async (t) => {
    t.mock.timers.enable({ apis: ['setTimeout'] });
    const calls = [];
    const stop = new AbortController();
    const queue = {
      [SESSION]: { tenure: () => ({}) },
      with: () => queue,
      lease: async () => ({ id: 1, item: 'a job', count: 1 }),
      acknowledge: async () => calls.push('acknowledge'),
      fail: async () => calls.push('fail'),
    };
    await consume(queue, async () => {
      stop.abort();
      t.mock.timers.tick(86_400_000);
    }, { timeLimit, signal: stop.signal, stopOnSigterm: false, onError: () => {} });
    assert.deepEqual(calls, [end]);
  });
}
