// Hosts and networks that misbehave: every call ends in time, with the right error.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, test } from 'node:test';
import { connect, errors, HoldfastError, Reference } from '../index.js';
import { KEY, ScriptedHost, framed } from './scripted-host.mjs';
import { random } from './seeds.mjs';

const open = [];

afterEach(async () => {
  for (const each of open.splice(0).reverse()) await (each.close?.() ?? each.stop());
});

async function host(script, answers) {
  const started = await ScriptedHost.start(script, answers);
  open.push(started);
  return started;
}

async function client({ address }, options) {
  const holdfast = await connect(address, { key: KEY, lease: 1_000, ...options });
  open.push(holdfast);
  return holdfast;
}

const counter = (holdfast) => holdfast.at(new Reference('hits', 'counter', 1));
const silent = () => {};

test('a host that hangs: a call ends soon after its deadline', async () => {
  const holdfast = await client(await host((frame, connection) => {
    if (frame.type === 'ping') connection.say({ type: 'pong' });
  }));
  const start = performance.now();
  await assert.rejects(counter(holdfast).with({ timeout: 50 }).add(), errors.Unknown);
  assert.ok(performance.now() - start < 4_000);
});

test('a host that falls silent: the session is lost when its lease is over', async () => {
  const holdfast = await client(await host(silent, { resumes: false }));
  await assert.rejects(counter(holdfast).add(), (error) => error.code === 'Unknown' && error.mayHaveRun);
});

for (const [what, bytes] of Object.entries({
  'text that is not JSON': framed('GET / HTTP/1.1'),
  'a frame that is too long': Buffer.from('7fffffff', 'hex'),
  'half a frame': framed('{"type":"message","address":"1","body":{"result":1}}').subarray(0, 20),
})) {
  test(`a host that sends ${what} and hangs up: the call is repeated on the next connection`, async () => {
    let calls = 0;
    const holdfast = await client(await host((frame, connection) => {
      if (frame.type === 'ping') return;
      assert.equal(frame.body.call, 1); // so that the host can tell that it is the same
      if (++calls === 1) connection.socket.end(bytes);
      else connection.answer(frame, { result: 7 });
    }));
    assert.equal(await counter(holdfast).add(), 7);
    assert.equal(calls, 2);
  });
}

test('frames in pieces of any size', async () => {
  const holdfast = await client(await host(async (frame, connection) => {
    const answer = { type: 'message', address: frame.replyAddress, body: { result: 'ü'.repeat(9) } };
    const all = Buffer.concat([framed(JSON.stringify(answer)), framed('{"type":"pong"}')]);
    for (let at = 0; at < all.length; at += 5) {
      connection.socket.write(all.subarray(at, at + 5));
      await new Promise(setImmediate);
    }
  }));
  for (let i = 0; i < 3; i++) assert.equal(await counter(holdfast).get(), 'ü'.repeat(9));
});

test('answers that cannot be read', async () => {
  const bodies = [5, null, { result: { $set: 5 } }, { result: { $dict: [null] } }];
  const holdfast = await client(await host((frame, connection) => {
    if (frame.body?.op === 'get') connection.answer(frame, bodies[frame.body.call - 1]);
    else connection.say({ type: 'err', address: frame.replyAddress, error: null });
  }));
  for (let i = 0; i < bodies.length; i++) await assert.rejects(counter(holdfast).get(), errors.Unknown);
  await assert.rejects(counter(holdfast).add(), errors.Unknown);
});

test('a handshake that makes no sense', async () => {
  for (const answers of [{ calls: 'many' }, { frame: null }, { lease: -1 }, { session: undefined, secret: 7 }]) {
    const { address } = await host(silent, answers);
    await assert.rejects(connect(address, { key: KEY }), errors.Unavailable);
  }
});

test('while no host can be reached, calls wait as long as patience says', async () => {
  const there = await host((frame, connection) => connection.answer(frame, { result: 1 }));
  const holdfast = await client(there, { patience: 300 });
  await there.refuse();
  const start = performance.now();
  await assert.rejects(counter(holdfast).add(), (error) => error.code === 'Unavailable' && !error.mayHaveRun);
  assert.ok(performance.now() - start < 2_000);
  await assert.rejects(counter(holdfast).with({ timeout: 50 }).add(), errors.Timeout);
  there.accept(); // so that the client can say goodbye
});

test('when a host of a cluster is lost, the session goes on at the next', async () => {
  const answer = (result) => (frame, connection) => frame.body && connection.answer(frame, { result });
  const [one, two] = [await host(answer('one')), await host(answer('two'))];
  const holdfast = await client({ address: `${one.address},${two.address}` });
  assert.equal(await counter(holdfast).get(), 'one');
  await one.stop();
  assert.equal(await counter(holdfast).get(), 'two');
  assert.equal(two.proofs[0].resume.session, 's');
});

test('a connection that is displaced right after its handshake does not cost the session', async () => {
  const there = await host((frame, connection) => there.proofs.length > 2 && connection.answer(frame, { result: 7 }));
  const holdfast = await client(there, { lease: 60_000 });
  there.welcomed = (connection) => there.proofs.length === 2 && connection.refuse({}, 'Denied');
  const sent = counter(holdfast).get();
  there.cut();
  assert.equal(await sent, 7);
  assert.equal(there.proofs[2].resume.session, 's');
});

test('whatever a host sends, every call ends', async () => {
  const holdfast = await client(await host((frame, connection) => {
    if (frame.type === 'ping') return;
    const answer = { type: 'message', address: frame.replyAddress, body: { result: { $set: [[1, { a: 'b' }]] } } };
    const bytes = framed(JSON.stringify(answer));
    if (random() < 0.2) bytes[Math.floor(random() * bytes.length)] = Math.floor(random() * 256);
    connection.socket.write(bytes);
  }));
  const get = () => counter(holdfast).with({ timeout: 200 }).get();
  const ended = await Promise.allSettled(Array.from({ length: 500 }, get));
  assert.ok(ended.every(({ status, reason }) => status === 'fulfilled' || reason instanceof HoldfastError));
});

test('a host that returns after the lease: only clients that hold something have lost their session', async () => {
  const returning = async () => {
    const there = await host((frame, connection) => {
      if (frame.body?.op === 'acquire') connection.answer(frame, { result: true });
      else if (frame.body?.op === 'get' && there.proofs.length > 1) connection.answer(frame, { result: 7 });
    });
    return there;
  };
  const hosts = [await returning(), await returning()]; // one for each client, to know that both have seen the break
  const [free, holder] = [await client(hosts[0], { lease: 200 }), await client(hosts[1], { lease: 200 })];
  await holder.at(new Reference('door', 'lock', 1)).acquire();
  const sent = counter(free).get();
  const lost = counter(holder).get();
  await Promise.all(hosts.map((each) => each.refuse()));
  const unsent = [counter(free).get(), counter(holder).get()];
  await assert.rejects(lost, errors.Unknown);
  await assert.rejects(unsent[1], errors.Unavailable);
  hosts.forEach((each) => each.accept());
  assert.deepEqual(await Promise.all([sent, unsent[0], counter(holder).get()]), [7, 7, 7]);
  assert.deepEqual(hosts.map(({ proofs }) => proofs.at(-1).resume !== undefined), [true, false]);
});

test("an aborted call's answer reaches no other call", async () => {
  const late = [];
  const holdfast = await client(await host((frame, connection) => {
    if (frame.address === 'holdfast.cancel') {
      const cancelled = late.find((each) => each.replyAddress === frame.body.replyAddress);
      connection.refuse(cancelled, 'Cancelled');
      connection.answer(cancelled, { result: 'late' }); // a host never says this
    } else if (frame.body?.op === 'get') {
      late.push(frame);
    } else if (frame.body) {
      connection.answer(frame, { result: frame.body.call });
    }
  }));
  const hits = counter(holdfast);
  const abort = new AbortController();
  const aborted = hits.with({ signal: abort.signal }).get();
  const others = Array.from({ length: 50 }, () => hits.add());
  abort.abort(new Error('not needed any more'));
  const more = Array.from({ length: 50 }, () => hits.add());
  await assert.rejects(aborted, /not needed any more/);
  assert.deepEqual(await Promise.all([...others, ...more]), Array.from({ length: 100 }, (_, i) => i + 2));
  assert.equal(late.length, 1);
});

test('a call that has run keeps its answer although it was aborted', async () => {
  let abort;
  const holdfast = await client(await host((frame, connection) => {
    if (frame.body?.op !== 'get') return;
    abort.abort();
    connection.answer(frame, { result: 'taken' });
  }));
  abort = new AbortController();
  assert.equal(await counter(holdfast).with({ signal: abort.signal }).get(), 'taken');
  await assert.rejects(counter(holdfast).with({ signal: abort.signal }).get(), { name: 'AbortError' });
});

test('more calls than the host takes at a time wait for their turn', async () => {
  const waiting = [];
  const holdfast = await client(await host((frame, connection) => {
    if (!frame.body) return;
    waiting.push(frame);
    assert.ok(waiting.length < 5);
    setImmediate(() => connection.answer(waiting.shift(), { result: null }));
  }, { calls: 5 }));
  await Promise.all(Array.from({ length: 40 }, () => counter(holdfast).add()));
});

test('a call that is too large for a frame fails alone', async () => {
  const there = await host((frame, connection) => connection.answer(frame, { result: 1 }), { frame: 1_000 });
  const holdfast = await client(there);
  await assert.rejects(counter(holdfast).add('x'.repeat(1_000)),
    { code: 'TooLarge', message: /limits\.bridge\.frameBytes/ });
  assert.equal(await counter(holdfast).add(), 1);
});

test('a lock is lost before the host can give it to others', async (t) => {
  const lease = 500;
  const there = await host((frame, connection) => {
    if (frame.body?.op === 'lease') connection.answer(frame, { result: { token: 9, lease_ms: lease, waited_ms: 0 } });
    else if (frame.type === 'ping') connection.say({ type: 'pong' });
  });
  const holdfast = await client(there, { lease: 60_000 });
  const lock = holdfast.at(new Reference('lock', 'lock', 1));
  let now = performance.now(); // stands still, because a busy machine runs any timer late
  t.mock.method(performance, 'now', () => now);
  const start = now;
  const { token } = await lock.lease(lease);
  const timers = t.mock.method(globalThis, 'setTimeout');
  const lost = lock.lost(token);
  now += Math.ceil(timers.mock.calls[0].arguments[1] + 1);
  assert.ok(now - start < lease);
  assert.equal(await lost, 'expired');
});

test('work under a lock is aborted when the session is lost', async () => {
  const there = await host((frame, connection) => {
    if (frame.body?.op === 'lease') connection.answer(frame, { result: { token: 9, lease_ms: 0, waited_ms: 0 } });
  });
  const holdfast = await client(there);
  await assert.rejects(holdfast.at(new Reference('door', 'lock', 1)).using(async ({ lock, token, signal }) => {
    assert.deepEqual([lock, token], ['door', 9]);
    await once(signal, 'abort');
  }), { code: 'NotOwner', message: "the lock 'door' was lost: session_ended" });
});

test('the address of something else, a wrong key and nobody at all', async () => {
  const other = net.createServer((socket) => socket.resume().end('220 smtp.example.org ESMTP\r\n'));
  other.listen(0, '127.0.0.1');
  await once(other, 'listening');
  const { port } = other.address();
  await assert.rejects(connect(`127.0.0.1:${port}`, { key: KEY }), errors.Unavailable);
  await new Promise((resolve) => other.close(resolve));
  await assert.rejects(connect(`127.0.0.1:${port}`, { key: KEY }), errors.Unavailable);
  const { address } = await host(silent);
  await assert.rejects(connect(address, { key: 'another' }), errors.Denied);
  await assert.rejects(connect('host:99999', { key: KEY }), TypeError);
  for (const key of [undefined, '', '\n', 7]) await assert.rejects(connect(address, { key }), /'key' is missing/);
  const holdfast = await client({ address: `127.0.0.1:${port}, ${address}` }); // the second one answers
  await holdfast.close();
  await assert.rejects(counter(holdfast).add(), errors.Unavailable);
});

test('what a file has around the key is not part of it', async () => {
  const { address } = await host(silent);
  for (const key of [` ${KEY}\t\n`, `\ufeff${KEY}\r\n`, Buffer.from(`${KEY}\r\n`)]) {
    await (await connect(address, { key })).close();
  }
  const keyFile = join(await mkdtemp(join(tmpdir(), 'holdfast-')), 'authkey');
  await writeFile(keyFile, `${KEY}\n`);
  await (await connect(address, { keyFile })).close();
  await rm(dirname(keyFile), { recursive: true });
});
