// A holder hears that it may not hold its lock any more, whatever the host answers to its question.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { connect, errors, Reference } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

const HOW = { ObjectGone: 'dropped', NoSuchObject: 'dropped', Unknown: 'unknown', Unavailable: 'unknown' };
const USING = [['lock', 'using'], ['semaphore', 'using'], ['rwlock', 'usingWrite']];

/** A host that refuses `lost` with this code. */
async function begin(t, code, type) {
  const ops = [];
  const host = await ScriptedHost.start((frame, link) => {
    const op = frame.body?.op;
    ops.push(op);
    if (op === 'lost') link.refuse(frame, code);
    else if (op) link.answer(frame, { result: { token: 1, lease_ms: 0, waited_ms: 0 } });
  });
  const client = await connect(host.address, { key: KEY });
  t.after(() => client.close().then(() => host.stop()));
  return { ops, lock: client.at(new Reference('x', type, 1)) };
}

for (const [code, how] of Object.entries(HOW)) {
  for (const [type, using] of USING) {
    test(`${code} aborts the signal of ${using} of a ${type}`, { timeout: 10_000 }, async (t) => {
      const { ops, lock } = await begin(t, code, type);
      await assert.rejects(lock[using]((hold) => once(hold.signal, 'abort')), errors.NotOwner);
      assert.equal(ops.some((op) => op?.startsWith('release')), how === 'unknown');
    });

    test(`${code} resolves whenEnded of a ${type}`, async (t) => {
      const { lock } = await begin(t, code, type);
      assert.equal(await lock.whenEnded(1), how);
    });
  }
}
