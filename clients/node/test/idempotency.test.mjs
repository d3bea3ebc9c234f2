import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

/**
 * @param {import('node:test').TestContext} t
 * @param {(frame: any, connection: any) => void} script gets the calls
 * @param {boolean[]} knowsKeys what the host says in each handshake
 */
async function start(t, script, knowsKeys) {
  const answers = { get idempotency_keys() { return knowsKeys.shift(); } };
  const host = await ScriptedHost.start((frame, connection) => frame.replyAddress && script(frame, connection),
    /** @type {any} */ (answers));
  const holdfast = await connect(host.address, { key: KEY });
  t.after(() => holdfast.close().then(() => host.stop()));
  return holdfast;
}

test('a call and its repeat have the key', async (t) => {
  /** @type {string[]} */
  const keys = [];
  const holdfast = await start(t, (frame, connection) => {
    if (keys.push(frame.body.idempotency_key) === 1) connection.socket.destroy();
    else connection.answer(frame, { result: 80 });
  }, [true, true]);
  assert.equal(await holdfast.actor('account', '1').with({ idempotencyKey: 'évt "81"' }).pay(20), 80);
  assert.deepEqual(keys, ['évt "81"', 'évt "81"']);
});

test('an earlier host gets neither such a call nor its repeat', async (t) => {
  let calls = 0;
  const holdfast = await start(t, (_, connection) => {
    calls++;
    connection.socket.destroy();
  }, [true, false]);
  const account = holdfast.actor('account', '1').with({ idempotencyKey: 'k' });
  await assert.rejects(account.pay(20), { code: 'Unknown', message: /may have run.*upgrade the host/ });
  await assert.rejects(account.pay(20), { code: 'Unavailable', message: /did not run.*upgrade the host/ });
  assert.equal(calls, 1);
});

test('a key that would be ignored is refused', async (t) => {
  const holdfast = await start(t, () => {}, [true]);
  const account = holdfast.actor('account', '1');
  assert.throws(() => account.with({ idempotencyKey: undefined }), /is a string, not undefined/);
  await assert.rejects(holdfast.batch((of) => {
    of(account.with({ idempotencyKey: 'k' })).pay(20);
  }), { code: 'BadArguments' });
});
