// A proxy that was asked for by name means the name; a reference means one object.
import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { connect, errors } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

let host;
let holdfast;
let objects; // by name: {type, incarnation, value}
let incarnations;
let batches; // that have come
let missing; // the code with which a batch fails if an object is gone
let behind; // what to do before a call is answered, once

function operate(frame) {
  const { op, args, incarnation } = frame.body;
  if (op === 'batch') {
    batches.push(frame.body);
    if (args[0].some((call) => call.incarnation && call.incarnation !== objects[call.object]?.incarnation)) {
      throw new errors[missing]('one of the objects is gone');
    }
    return args[0].map((call) => ++objects[call.object].value);
  }
  if (frame.address === 'holdfast.objects') {
    const [type, name] = op === 'find' ? [undefined, ...args] : args;
    if (!objects[name] && op === 'find') throw new errors.NoSuchObject(`no object is called '${name}'`);
    const created = !objects[name];
    const object = objects[name] ??= { type, incarnation: ++incarnations, value: 0 };
    if (type && object.type !== type) throw new errors.WrongType(`'${name}' is a ${object.type}, not a ${type}`);
    return { name, type: object.type, incarnation: object.incarnation, created };
  }
  const name = frame.address.replace('holdfast.object.', '');
  const object = objects[name];
  if (!object || object.incarnation !== incarnation) {
    throw Object.assign(new errors.ObjectGone(`the object '${name}' is gone`), { late: true });
  }
  if (op === 'facts') {
    return args[0] === 0 ? { facts: [], next: 1, gap: { number: 0, state: [] }, incarnation }
      : { facts: [{ number: args[0], fact: 'became', parts: {} }], next: args[0] + 1, gap: null, incarnation };
  }
  return ++object.value;
}

beforeEach(async () => {
  objects = {};
  incarnations = 0;
  batches = [];
  missing = 'ObjectGone';
  behind = undefined;
  host = await ScriptedHost.start((frame, connection) => {
    if (!frame.body?.op) return;
    const first = behind;
    behind = undefined;
    if (first?.(frame, connection)) return;
    try {
      connection.answer(frame, { result: operate(frame) });
    } catch (error) {
      connection.refuse(frame, error.code, error.message, { late: error.late });
    }
  });
  holdfast = await connect(host.address, { key: KEY });
});

afterEach(async () => {
  await holdfast.close();
  await host.stop();
});

test('a named object that is gone is made again, and calls keep their order', async () => {
  const hits = holdfast.counter('hits');
  assert.equal(await hits.add(), 1);
  delete objects.hits;
  assert.deepEqual(await Promise.all([hits.add(), hits.add(), hits.add()]), [1, 2, 3]);
});

test('an object that was found goes on at the next one, if that has its type', async () => {
  objects.bob = { type: 'Employee', incarnation: 101, value: 0 };
  const bob = await holdfast.find('bob');
  assert.equal(await bob.raise(), 1);
  delete objects.bob;
  await assert.rejects(bob.raise(), errors.NoSuchObject);
  objects.bob = { type: 'Employee', incarnation: 102, value: 5 };
  assert.equal(await bob.raise(), 6);
  objects.bob = { type: 'counter', incarnation: 103, value: 0 };
  await assert.rejects(bob.raise(), errors.WrongType);
});

test('a next object of another type is refused as by a first call', async () => {
  const hits = holdfast.counter('hits');
  await hits.add();
  objects.hits = { type: 'queue', incarnation: 50, value: 0 };
  await assert.rejects(hits.get(), errors.WrongType);
  assert.equal(objects.hits.value, 0);
});

test('references, pinned proxies and objects without a name mean one object', async () => {
  const hits = holdfast.counter('hits');
  const pinned = hits.with({ pinned: true });
  assert.equal(await pinned.add(), 1);
  const same = holdfast.at(await hits.reference());
  delete objects.hits;
  assert.equal(await hits.add(), 1);
  await assert.rejects(pinned.add(), errors.ObjectGone);
  await assert.rejects(same.add(), errors.ObjectGone);
  assert.equal(objects.hits.value, 1);
});

test('a repeated call never runs on the next object', async () => {
  const hits = holdfast.counter('hits');
  await hits.add();
  behind = (_, connection) => {
    delete objects.hits;
    connection.socket.destroy();
    return true;
  };
  await assert.rejects(hits.add(), errors.Unknown);
  assert.equal(objects.hits, undefined);
  assert.equal(await hits.add(), 1);
});

const addToAll = (...counters) => holdfast.batch((together) => counters.forEach((each) => together(each).add()));

for (const code of ['ObjectGone', 'NoSuchObject']) {
  test(`a batch goes on at the next objects of its names after ${code}`, async () => {
    missing = code;
    const [hits, same, other] = ['hits', 'hits', 'other'].map((name) => holdfast.counter(name));
    const pinned = hits.with({ pinned: true });
    assert.deepEqual(await addToAll(hits, same, pinned, other), [1, 2, 3, 1]);
    delete objects.hits;
    assert.deepEqual(await addToAll(hits, other), [1, 2]);
    assert.deepEqual(await addToAll(same, hits), [2, 3]);
    await assert.rejects(addToAll(hits, pinned), { code });
  });

  test(`a repeated batch that meets ${code} never runs on the next object`, async () => {
    missing = code;
    const hits = holdfast.counter('hits');
    await hits.add();
    behind = (_, connection) => {
      objects.hits = { type: 'counter', incarnation: 50, value: 0 };
      connection.socket.destroy();
      return true;
    };
    await assert.rejects(addToAll(hits), errors.Unknown);
    assert.deepEqual(await addToAll(hits), [1]);
  });
}

test('the guard of a proxy guards the batch', async () => {
  const [stock, other] = [holdfast.counter('stock'), holdfast.counter('other')];
  const loss = new AbortController();
  const guarded = stock.with({ guard: { lock: 'l', token: 3, signal: loss.signal } });
  await addToAll(other, guarded);
  await assert.rejects(addToAll(guarded, other.with({ guard: { lock: 'l', token: 4 } })), /one lock guards a batch/);
  loss.abort(new errors.StaleToken('the lock is lost'));
  await assert.rejects(addToAll(guarded), errors.StaleToken);
  assert.deepEqual(batches.map(({ guard }) => guard), [{ lock: 'l', token: 3 }]);
});

test('a call that waited in the object ends with it', async () => {
  const jobs = holdfast.queue('jobs');
  await jobs.size();
  behind = (frame, connection) => {
    connection.refuse(frame, 'ObjectGone', "the object 'jobs' was dropped; ask for the name again to get a new one");
    delete objects.jobs;
    return true;
  };
  await assert.rejects(jobs.get(), errors.ObjectGone);
  assert.equal(await jobs.get(), 1);
});

test('a watch says that it goes on at the next object', async () => {
  const hits = holdfast.counter('hits');
  const changes = [];
  for await (const change of hits.watch()) {
    if (changes.push(change) === 2) delete objects.hits;
    if (changes.length === 4) break;
  }
  assert.deepEqual(changes, [
    { number: 0, state: [] }, { number: 1, fact: 'became', parts: {} },
    { number: 0, state: [], incarnation: 2 }, { number: 1, fact: 'became', parts: {} },
  ]);
});

/** Collects the warnings about replaced objects until the test ends. */
function warningsIn(t) {
  const warnings = [];
  t.mock.method(process, 'emitWarning', (text, { code }) => code === 'HOLDFAST_REPLACED_OBJECT' && warnings.push(text));
  return warnings;
}

/** Uses the counter before and after its object is lost. */
async function lose(name, counter) {
  await counter.add();
  delete objects[name];
  assert.equal(await counter.add(), 1);
}

test('a client warns once when a name continues at another object', async (t) => {
  const warnings = warningsIn(t);
  await lose('hits', holdfast.counter('hits'));
  await lose('hits', holdfast.counter('hits'));
  assert.equal(warnings.length, 1);
  assert.match(warnings[0], /^'hits' continues at a new object.*contents and holders.*pinned: true.*journal/);

  objects.stock = { type: 'counter', incarnation: ++incarnations, value: 0 };
  const stock = await holdfast.find('stock');
  objects.stock = { type: 'counter', incarnation: ++incarnations, value: 7 };
  assert.equal(await stock.add(), 8);
  assert.match(warnings[1], /^'stock' continues at another object/);
});

test('its own drop excuses only the proxies from before it', async (t) => {
  const warnings = warningsIn(t);
  const [hits, lagging] = [holdfast.counter('hits'), holdfast.counter('hits')];
  await lagging.add();
  await hits.drop();
  delete objects.hits;
  await hits.add();
  await lagging.add();
  assert.deepEqual(warnings, []);
  await lose('hits', hits);
  assert.equal(warnings.length, 1);
});

test('it does not warn of an object that was meant to expire', async (t) => {
  const warnings = warningsIn(t);
  await lose('cart', holdfast.counter('cart', { ttl_ms: 1_000 }));
  await holdfast.counter('timed').expireAfter(1_000);
  await lose('timed', holdfast.counter('timed'));
  const expired = holdfast.counter('expired');
  await expired.add();
  delete objects.expired;
  behind = (frame, connection) => !connection.refuse(frame, 'ObjectGone', 'gone', { about: 'expired', expired: true });
  await expired.add();
  assert.deepEqual(warnings, []);

  await holdfast.counter('timed').neverExpire();
  await lose('timed', holdfast.counter('timed'));
  assert.equal(warnings.length, 1);
});

test('its warnings and its memory of drops have limits', async (t) => {
  const warnings = warningsIn(t);
  const forgotten = holdfast.counter('forgotten');
  await forgotten.drop();
  await Promise.all(Array.from({ length: 1_000 }, (_, i) => holdfast.counter(`dropped-${i}`).drop()));
  await lose('forgotten', forgotten);
  assert.equal(warnings.length, 1);
  for (let i = 0; i < 25; i++) await lose(`hits-${i}`, holdfast.counter(`hits-${i}`));
  assert.equal(warnings.length, 20);
  assert.match(warnings.at(-1), /No more of these warnings follow$/);
});
