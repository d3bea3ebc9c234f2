// A holder whose host is cut off from its cluster hears of its loss before there can be a second holder.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { describe, test } from 'node:test';
import { connect, Reference } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

const LEASED = { token: 1, lease_ms: 0, waited_ms: 0, id: 1, item: 'a job', count: 1 };
const at = (holdfast, type) => holdfast.at(new Reference('x', type, 1));

/** Each runs `work` while it holds something. `work` gets an object with a signal. */
const HOLDERS = {
  'using of a lock': (holdfast, work) => at(holdfast, 'lock').using(work),
  'using of a semaphore': (holdfast, work) => at(holdfast, 'semaphore').using(work),
  usingWrite: (holdfast, work) => at(holdfast, 'rwlock').usingWrite(work),
  async lost(holdfast, work) {
    const lock = at(holdfast, 'lock');
    const { token } = await lock.lease(0);
    await work({
      get signal() {
        const lost = new AbortController();
        lock.lost(token).then((how) => lost.abort(how), () => {});
        return lost.signal;
      },
    });
  },
  consume(holdfast, work) {
    const stop = new AbortController();
    return at(holdfast, 'queue').consume((job) => {
      stop.abort();
      return work(job);
    }, { signal: stop.signal, onError() {} });
  },
};

/** A host that loses its leader when it has granted something, and finds one again after so many pongs. */
async function start(t, lease, leaderlessPongs = Infinity) {
  let pongs = 0;
  const host = await ScriptedHost.start((frame, connection) => {
    if (frame.type === 'ping') {
      connection.say(host.cutMs && pongs++ < leaderlessPongs ? { type: 'pong', leader: false } : { type: 'pong' });
    } else if (frame.replyAddress && frame.body.op !== 'lost') {
      host.cutMs ??= performance.now();
      host.ops.push(frame.body.op);
      connection.answer(frame, { result: frame.body.op.startsWith('lease') ? LEASED : null });
    }
  }, { cluster: true, node: 'own' });
  host.ops = [];
  const holdfast = await connect(host.address, { key: KEY, lease });
  t.after(async () => {
    await holdfast.close();
    await host.stop();
  });
  return { host, holdfast };
}

/** Completes when a holder with that lease has been told, and has checked how. */
async function isTold(t, hold, lease) {
  const { host, holdfast } = await start(t, lease);
  const reconnected = new Promise((resolve) => {
    host.welcomed = resolve;
  });
  let afterMs;
  await hold(holdfast, async ({ signal }) => {
    signal.addEventListener('abort', () => {
      afterMs = performance.now() - host.cutMs;
    });
    await once(signal, 'abort');
  }).catch((error) => assert.equal(error.code, 'NotOwner'));
  assert.ok(afterMs > lease - 4_000 && afterMs < lease - 1_000, `told after ${afterMs} ms`);
  await reconnected;
  assert.equal(host.proofs[1].resume, undefined); // nobody would release what the session holds
  assert.deepEqual(host.ops.filter((op) => !op.startsWith('lease')), []);
}

describe('a holder whose host reaches no leader', { concurrency: true, timeout: 20_000 }, () => {
  for (const [name, hold] of Object.entries(HOLDERS)) {
    test(`is told in time: ${name}`, (t) => isTold(t, hold, 10_000));

    test(`keeps its session if it does not ask, or if the outage is short: ${name}`, async (t) => {
      const [long, short] = await Promise.all([start(t, 10_000), start(t, 10_000, 2)]);
      const later = isTold(t, hold, 12_000);
      await Promise.all([
        hold(long.holdfast, async (held) => {
          if ('token' in held) await at(long.holdfast, 'counter').with({ guard: held }).add(1);
          await later;
        }),
        hold(short.holdfast, async ({ signal }) => {
          await later;
          assert.equal(signal.aborted, false);
        })]);
      assert.deepEqual([long.host.proofs.length, short.host.proofs.length], [1, 1]);
    });
  }
});
