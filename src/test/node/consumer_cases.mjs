// The worker loop at a real host: node consumer_cases.mjs ADDRESS KEY_FILE
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { connect, errors } from '../../../clients/node/index.js';

const HOUR = 3_600_000;
const QUIET = { wait: 0, onError() {} };
const never = () => new Promise(() => {});

function withQueue(name, items, check) {
  test(name, async () => {
    const holdfast = await connect(process.argv[2], { keyFile: process.argv[3] });
    try {
      const jobs = holdfast.queue({ max_deliveries: 1 });
      await jobs.putMany(items);
      await check(jobs, holdfast);
      assert.equal(process.listenerCount('SIGTERM'), 0);
    } finally {
      await holdfast.close();
    }
  });
}

withQueue('jobs succeed, fail and reach their time limit', ['hangs', 'fails', 'good'], async (jobs) => {
  const heard = [];
  await jobs.shutdown();
  await jobs.consume(({ item }) => {
    if (item === 'fails') throw new RangeError('x'.repeat(20_000_000));
    return item === 'hangs' && never();
  }, { timeLimit: 10, onError: (error, job) => heard.push([job.item, job.signal.aborted]) });
  assert.deepEqual(heard, [['hangs', true], ['fails', false]]);
  assert.deepEqual((await jobs.deadLetters()).map(({ error }) => error.split(':')[0]), ['TimeoutError', 'RangeError']);
});

withQueue('the delay doubles up to its limit', ['job'], async (jobs) => {
  await jobs.changeOptions({ max_deliveries: 0 });
  for (const hours of [1, 2, 4, 5]) {
    await jobs.consume(() => Promise.reject(), { ...QUIET, backoff: HOUR, maxBackoff: 5 * HOUR });
    const [delayed] = await jobs.delayedJobs();
    assert.equal(Math.round(delayed.left_ms / HOUR), hours);
    await jobs.runNow(delayed.id);
  }
  await jobs.consume((job) => job.fail('enough', { retry: false }), QUIET);
  assert.equal((await jobs.takeDeadLetter()).error, 'enough');
});

withQueue('an extension finds that the lease is lost', ['job'], async (jobs) => {
  let signal;
  await jobs.consume((job) => {
    signal = job.signal;
    return jobs.acknowledgeMany([job.id]).then(never);
  }, { ...QUIET, lease: 900 });
  assert.ok(signal.reason instanceof errors.NotOwner);
});

withQueue('at SIGTERM the jobs that run finish, and no other begins', [1, 2, 3], async (jobs) => {
  const terminated = once(process, 'SIGTERM');
  await jobs.consume(({ item }) => {
    if (item === 2) process.kill(process.pid);
    return terminated;
  }, { concurrency: 2 });
  assert.deepEqual([await jobs.drain(), await jobs.leased(), await jobs.deadLetterCount()], [[3], 0, 0]);
});

withQueue('a job that comes after the stop goes back untried', ['job'], async (jobs) => {
  const stopping = new AbortController();
  const ended = jobs.consume(assert.fail, { signal: stopping.signal, concurrency: 2 });
  stopping.abort();
  await ended;
  assert.equal((await jobs.lease(HOUR, 0)).count, 1);
});

withQueue('wrong options and a closed client are errors', [], async (jobs, holdfast) => {
  for (const options of [{ lease: 0 }, { timeLimit: 2 ** 31 }, { concurrency: 1_001 }, { time_limit: 1 }]) {
    await assert.rejects(jobs.consume(never, options), new RegExp(`TypeError.*'${Object.keys(options)}'`));
  }
  await holdfast.close();
  await assert.rejects(jobs.consume(never), errors.Unavailable);
});
