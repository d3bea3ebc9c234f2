import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

/**
 * @param {import('node:test').TestContext} t
 * @param {(frame: any, connection: any) => void} script gets the calls
 * @param {string[]} servers what the host says in each handshake
 */
async function start(t, script, servers) {
  const answers = { get server() { return servers.length > 1 ? servers.shift() : servers[0]; } };
  const host = await ScriptedHost.start((frame, connection) => frame.replyAddress && script(frame, connection),
    /** @type {any} */ (answers));
  const holdfast = await connect(host.address, { key: KEY, lease: 300, patience: 300 });
  t.after(() => holdfast.close().then(() => host.stop()));
  return holdfast;
}

test('a call and its repeat have the key', async (t) => {
  /** @type {string[]} */
  const keys = [];
  const holdfast = await start(t, (frame, connection) => {
    if (keys.push(frame.body.idempotency_key) === 1) connection.socket.destroy();
    else connection.answer(frame, { result: 80 });
  }, ['holdfast/0.9.0']);
  assert.equal(await holdfast.actor('account', '1').with({ idempotencyKey: 'évt "81"' }).pay(20), 80);
  assert.deepEqual(keys, ['évt "81"', 'évt "81"']);
});

test('an earlier host gets neither such a call nor its repeat', async (t) => {
  let calls = 0;
  const holdfast = await start(t, (_, connection) => {
    calls++;
    connection.socket.destroy();
  }, ['holdfast/0.9.0', 'holdfast/0.4.0']);
  const account = holdfast.actor('account', '1').with({ idempotencyKey: 'k' });
  await assert.rejects(account.pay(20), { code: 'Unknown' });
  await assert.rejects(account.pay(20), { code: 'Unavailable', message: /upgrade the host/ });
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
