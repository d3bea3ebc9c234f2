import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '../index.js';
import { OF_CLIENT } from '../lib/versions.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

async function start(t, server) {
  const host = await ScriptedHost.start(() => {}, { server });
  t.after(() => host.stop());
  return host;
}

test('an older host is refused with the version that it needs', async (t) => {
  const host = await start(t, 'holdfast/0.8.0');
  await assert.rejects(connect(host.address, { key: KEY }),
    { code: 'Unavailable', message: /holdfast\/0\.8\.0.*upgrade the host to Holdfast 0\.9 or later/ });
  assert.deepEqual(host.proofs, []);
});

test('a recent host learns the version of the client', async (t) => {
  for (const server of ['holdfast/0.9.0', 'holdfast/0.10.0', 'holdfast/1.0.0', 'holdfast/development']) {
    const host = await start(t, server);
    await (await connect(host.address, { key: KEY })).close();
    assert.equal(host.proofs[0].version, OF_CLIENT);
  }
});

test('a removed switch stops the start', async (t) => {
  const host = await start(t, 'holdfast/1.0.0');
  for (const name of ['HOLDFAST_PROXIES', 'HOLDFAST_VALUE_FORMS', 'HOLDFAST_WAITS']) {
    process.env[name] = '0.7';
    await assert.rejects(connect(host.address, { key: KEY }), new RegExp(`${name} was removed.*docs/upgrading.md`));
    delete process.env[name];
  }
});
