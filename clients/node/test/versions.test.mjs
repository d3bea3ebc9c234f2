import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

const LACKS = "limiter has no parameter 'limit'; it takes [permits]";

/**
 * @param {string} server
 * @param {string} message
 * @returns {Promise<string>} what the program hears when such a host refuses a call like this
 */
async function refusal(server, message) {
  const host = await ScriptedHost.start((frame, connection) => {
    if (frame.replyAddress) connection.refuse(frame, 'BadArguments', message);
  }, { server });
  const holdfast = await connect(host.address, { key: KEY });
  try {
    return await holdfast.host.create('limiter', 'texts', { limit: 1 }).catch((refused) => refused.message);
  } finally {
    await holdfast.close();
    await host.stop();
  }
}

test('an older host that lacks a name is called too old', async () => {
  assert.match(await refusal('holdfast/0.1.0', LACKS), /'limit'.* the host is too old: it has version 0\.1\.0, and/);
  assert.equal(await refusal('holdfast/9.0.0', LACKS), LACKS);
  assert.equal(await refusal('holdfast/development', LACKS), LACKS);
  assert.equal(await refusal('holdfast/0.1.0', 'it is negative'), 'it is negative');
});
