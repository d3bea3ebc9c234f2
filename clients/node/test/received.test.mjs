// What a call took out of an object goes to the program, which the host is told, or back to its place.
import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { connect, errors, Reference } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

let host;
let holdfast;
let heard; // what came, but for pings
let awaited; // functions to call with the next frame of an operation or address

/** @param {Record<string, Function[]>} script what to do at the first call of an operation, the second, … */
async function begin(script, { welcome = { confirms: true }, ...options } = {}) {
  heard = [];
  awaited = {};
  host = await ScriptedHost.start((frame, connection) => {
    if (frame.type === 'ping') return connection.say({ type: 'pong' });
    const what = frame.body.op ?? frame.address;
    heard.push({ what, ...frame.body });
    const steps = script[what] ?? [];
    (steps.length > 1 ? steps.shift() : steps[0])?.(frame, connection);
    return awaited[what]?.(frame.body);
  }, welcome);
  holdfast = await connect(host.address, { key: KEY, ...options });
}

afterEach(async () => {
  host.accept();
  await holdfast.close();
  await host.stop();
});

const all = (what) => heard.filter((each) => each.what === what);
const next = (what) => new Promise((resolve) => {
  awaited[what] = resolve;
});
const taken = (result) => (frame, connection) => connection.answer(frame, { result, confirm: true });
const says = (result) => (frame, connection) => connection.answer(frame, { result });
const refuses = (code, message) => (frame, connection) => connection.refuse(frame, code, message);
const jobs = () => holdfast.at(new Reference('jobs', 'queue', 1));
const door = () => holdfast.at(new Reference('door', 'lock', 1));

test('the host is told at once what the program has', async () => {
  await begin({ put: [says(null)], get: [taken('item')] });
  await jobs().put('item');
  const told = next('holdfast.received');
  assert.equal(await jobs().get(), 'item');
  assert.deepEqual(await told, { call: 2 });
  assert.equal(host.proofs[0].confirms, true);
});

test('what is told as the connection breaks is told again', async () => {
  let again;
  const told = new Promise((resolve) => {
    again = resolve;
  });
  await begin({ get: [taken('item')], 'holdfast.received': [(_, connection) => connection.socket.destroy(), again] });
  assert.equal(await jobs().get(), 'item');
  await told;
  assert.deepEqual(all('holdfast.received').map(({ call }) => call), [1, 1]);
});

test('the goodbye confirms what the program has, and nothing that comes later', async () => {
  let waits;
  await begin({ get: [taken('first'), (...waiting) => {
    waits = waiting;
  }] });
  assert.equal(await jobs().get(), 'first');
  const asked = next('get');
  const second = jobs().get();
  await asked;
  host.dismissing = () => taken('second')(...waits);
  await Promise.all([assert.rejects(second, errors.Unavailable), holdfast.close()]);
  assert.equal(host.goodbyes[0].floor, 2);
  assert.deepEqual(all('holdfast.received').map(({ call }) => call), [1]);
});

test('an item that comes too late goes back, however often that is refused', async () => {
  await begin({
    get: [() => host.refuse(), taken('late')], put_back: [refuses('Unavailable'), says(true)], size: [says(1)],
  });
  await assert.rejects(jobs().with({ timeout: 50 }).get(), errors.Unknown);
  const back = next('put_back');
  host.accept();
  await back;
  const { args, floor } = await next('put_back');
  assert.deepEqual([args, floor], [[1], 1]); // the host still knows the call
  do await jobs().size(); while (heard.at(-1).floor < 3); // until the answer has come back, too
  assert.equal(all('holdfast.received').length, 0);
});

test('an item that cannot be read goes back', async () => {
  await begin({ get: [taken({ $set: 5 })], put_back: [says(true)] });
  await assert.rejects(jobs().get(), errors.Unknown);
  assert.deepEqual(all('put_back').map(({ args }) => args), [[1]]);
  assert.equal(all('holdfast.received').length, 0);
});

test('a release goes on when nobody waits for it any more', async () => {
  await begin({ acquire: [says(true)], release: [() => host.refuse(), refuses('Unavailable'), says(null)] });
  const lock = door();
  await lock.acquire();
  await assert.rejects(lock.with({ timeout: 50 }).release(), /it goes on until the host has it/);
  host.accept();
  await next('release');
  await next('release');
  assert.deepEqual(all('release').map(({ call }) => call), [2, 2, 2]);
});

test('a call that waits goes on after a restart that takes longer than the lease', async () => {
  await begin({ get: [() => host.refuse(), taken('item')] }, { lease: 100 });
  const item = jobs().get();
  await next('get');
  await new Promise((resolve) => {
    setTimeout(resolve, 300);
  });
  host.accept();
  assert.equal(await item, 'item');
  assert.deepEqual(all('get').map(({ call }) => call), [1, 1]);
});

test('work under a lock that waits for its turn leaves the session alone', async () => {
  await begin({ lease: [() => host.refuse(), says({ token: 9, lease_ms: 0, waited_ms: 0 })] }, { lease: 100 });
  const hold = door().lease(0);
  await next('lease');
  await new Promise((resolve) => {
    setTimeout(resolve, 300);
  });
  host.accept();
  assert.equal((await hold).token, 9);
});

test('calls that a lost lock guards are refused at once, with the reason', async () => {
  await begin({ lease: [says({ token: 9, lease_ms: 0, waited_ms: 0 })], lost: [says('expired')],
    release: [says(null)] });
  await assert.rejects(door().using(async (hold) => {
    await new Promise((resolve) => {
      hold.signal.addEventListener('abort', resolve);
    });
    await jobs().with({ guard: hold }).put('late');
  }), { code: 'NotOwner', message: "the lock 'door' was lost: expired" });
  assert.equal(all('put').length, 0);
});

for (const [timeout, ofRelease] of [[undefined, 30_000], [5_000, 30_000], [600_000, 600_000]]) {
  test(`with a timeout of ${timeout}, using gives its release ${ofRelease} ms`, async () => {
    await begin({ lease: [says({ token: 9, lease_ms: 0, waited_ms: 0 })], release: [says(null)] });
    await door().with({ timeout }).using(async () => {});
    const [{ timeout: left }] = all('release');
    assert.ok(left > ofRelease / 2 && left <= ofRelease + 1, `${left} ms`);
    assert.equal(all('lost')[0].timeout, undefined);
  });
}

test('50,000 calls at once', async () => {
  await begin({ size: [says(0)] });
  const sizes = await Promise.all(Array.from({ length: 50_000 }, () => jobs().size()));
  assert.equal(sizes.length, 50_000);
});

test('fail takes an error that was caught', async () => {
  await begin({ fail: [says(null)] });
  await jobs().fail(7, new RangeError('too far'), false);
  const [{ args: [id, error, retry] }] = all('fail');
  assert.deepEqual([id, error.split('\n')[0], retry], [7, 'RangeError: too far', false]);
});
