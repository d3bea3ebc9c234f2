// With waitForHost, connect() waits for a host that does not answer yet.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import net from 'node:net';
import { afterEach, beforeEach, test } from 'node:test';
import { connect } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

const HOUR_MS = 3_600_000;
let host;

beforeEach(async () => {
  host = await ScriptedHost.start(() => {});
});

afterEach(() => host.stop());

test('connect waits until one of its hosts answers', async (t) => {
  const never = await ScriptedHost.start(() => {});
  t.after(() => never.stop());
  never.refuse();
  const refused = host.refuse();
  const connecting = connect(`${never.address},${host.address}`, { key: KEY, waitForHost: HOUR_MS });
  await refused;
  await Promise.race([host.refuse(), connecting]);
  host.accept();
  await (await connecting).close();
});

test('the error says how long it has waited, and why the last attempt failed', async () => {
  await host.stop();
  await assert.rejects(connect(host.address, { key: KEY, waitForHost: 100 }),
    { code: 'Unavailable', message: /^no host answered within 100 ms.*ECONNREFUSED.*waitForHost/ });
  await assert.rejects(connect(host.address, { key: KEY }), { message: /^no connection to / });
  await assert.rejects(connect(host.address, { key: KEY, waitForHost: -1 }), TypeError);
});

test('a wrong key and a TLS failure end the wait', async (t) => {
  await assert.rejects(connect(host.address, { key: 'another', waitForHost: HOUR_MS }), { code: 'Denied' });
  const plain = net.createServer((socket) => socket.on('error', () => {}).resume().end('this is not TLS'));
  await once(plain.listen(0, '127.0.0.1'), 'listening');
  t.after(() => plain.close());
  host.refuse();
  await assert.rejects(
    connect(`127.0.0.1:${plain.address().port},${host.address}`, { key: KEY, tls: {}, waitForHost: HOUR_MS }),
    { code: 'Unavailable', message: /SSL/ });
});

test('a connection that is closed during the TLS handshake is not a TLS failure', async () => {
  host.refuse();
  await assert.rejects(connect(host.address, { key: KEY, tls: {}, waitForHost: 50 }), { message: /^no host answered/ });
});
