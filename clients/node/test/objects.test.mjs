// What proxies send, and what they make of the answers.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, beforeEach, test } from 'node:test';
import { connect, errors, HoldfastError, Reference } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

let host;
let holdfast;
let calls; // the bodies that came, without their numbers
let answers; // by operation: a result, or a function of the frame's body

before(async () => {
  host = await ScriptedHost.start((frame, connection) => {
    if (!frame.body?.op) return;
    const { call, floor, timeout, ...body } = frame.body;
    calls.push({ to: frame.address.replace('holdfast.', ''), ...body });
    const answer = answers[body.op];
    const result = typeof answer === 'function' ? answer(body) : answer ?? null;
    if (result instanceof HoldfastError) {
      const { code, message, type, late } = result;
      connection.say({ type: 'err', address: frame.replyAddress, message, error: { code, message, type, late } });
    } else {
      connection.answer(frame, { result });
    }
  });
  holdfast = await connect(host.address, { key: KEY });
});

beforeEach(() => {
  calls = [];
  answers = { create: ({ args }) => ({ name: args[1] ?? '~1', type: args[0], incarnation: 5, created: true }) };
});

after(async () => {
  await holdfast.close();
  await host.stop();
});

test('options change in place, and a class of a worker keeps its method of that name', async () => {
  await holdfast.limiter('mails').changeOptions({ limit: 50 });
  await holdfast.object('Printer', 'printer').changeOptions('A4');
  assert.deepEqual(calls.filter(({ op }) => op !== 'create').map(({ op, args }) => [op, args]),
    [['change_options', [{ limit: 50 }]], ['changeOptions', ['A4']]]);
});

test('cancel and describe reach the methods of a class, with their arguments', async () => {
  for (const booking of [holdfast.actor('booking', 1), holdfast.object('Booking', 'booking')]) {
    await booking.cancel(7);
    await booking.describe('de');
    assert.deepEqual(calls.slice(-2).map(({ op, args, overload }) => [op, args, overload]),
      [['cancel', [7], '*'], ['describe', ['de'], undefined]]);
  }
});

test('a job is planned after the object that it calls is made, and later calls stay behind it', async () => {
  const plans = holdfast.schedule('plans');
  await plans.size();
  answers.batch = [true];
  const ways = {
    alone: (job) => plans.after('job', 0, job),
    pinned: (job) => plans.with({ pinned: true }).every('job', 100, job),
    batch: (job) => plans.batch((batch) => batch.at('job', 1, job)),
    together: (job) => holdfast.batch((of) => of(plans).cron('job', '@daily', job)),
  };
  for (const [object, plan] of Object.entries(ways)) {
    calls = [];
    holdfast.queue(object, { maxsize: 3 });
    await plan({ object, op: 'put', args: [1] });
    await plan({ object, op: 'put', args: [1] });
    assert.deepEqual([calls.length, calls[0].op, calls[0].args], [3, 'create', ['queue', object, { maxsize: 3 }]]);
  }

  calls = [];
  holdfast.queue('forbidden');
  answers.create = new errors.Denied('others make it');
  await Promise.all([plans.after('job', 0, { object: 'forbidden', op: 'put' }), plans.remove('job')]);
  assert.deepEqual(calls.map(({ op }) => op), ['create', 'after', 'remove']);
});

test('a client remembers the latest 10,000 objects that it has not made', async () => {
  const plans = holdfast.schedule('plans');
  await plans.size();
  for (let i = 0; i <= 10_000; i++) holdfast.queue(`unused-${i}`);
  calls = [];
  for (const object of ['unused-0', 'unused-1']) await plans.after('job', 0, { object, op: 'put' });
  assert.deepEqual(calls.map(({ op }) => op), ['after', 'create', 'after']);
});

test('no new method of all proxies hides a method of a class of a worker', () => {
  const names = new Set();
  for (let at = holdfast.object('Printer'); at !== Object.prototype; at = Object.getPrototypeOf(at)) {
    for (const name of Object.getOwnPropertyNames(at)) names.add(name);
  }
  // Released programs call every other name at their own objects: give a new method only to the built-in types.
  assert.deepEqual([...names].sort(), [
    'batch', 'constructor', 'describe', 'drop', 'expireAfter', 'neverExpire', 'reference', 'toJSON', 'watch', 'with',
  ]);
});

test('a call that may wait makes an object again that has ended when idle, with its options', async () => {
  const options = { limit: 5, ttl_ms: 60_000, ttl_idle: true };
  let lives = 0;
  answers.create = () => ({ name: 'ann', type: 'limiter', incarnation: ++lives, created: true });
  answers.acquire = ({ incarnation }) => incarnation > 1
    || Object.assign(new errors.ObjectGone("the object 'ann' has expired while it was idle"), { late: true });
  assert.equal(await holdfast.limiter('ann', options).acquire(), true);
  assert.deepEqual(calls.filter(({ op }) => op === 'create').map(({ args }) => args[2]), [options, options]);
});

test('an object is made when it is first used, and calls keep their order', async () => {
  const jobs = holdfast.queue('jobs', { maxsize: 10 });
  await Promise.all([jobs.put(1), jobs.put(2, undefined, 500), jobs.size()]);
  await jobs.getNowait();
  const to = { to: 'object.jobs', incarnation: 5 };
  assert.deepEqual(calls, [
    { to: 'objects', op: 'create', args: ['queue', 'jobs', { maxsize: 10 }], incarnation: undefined },
    { ...to, op: 'put', args: [1] },
    { ...to, op: 'put', args: { item: 2, delay_ms: 500 } },
    { ...to, op: 'size', args: [] },
    { ...to, op: 'get_nowait', args: [] },
  ].map((call) => JSON.parse(JSON.stringify(call))));
});

test('every operation of every type is a method', async () => {
  const { types } = JSON.parse(readFileSync(new URL('../../types.json', import.meta.url), 'utf8'));
  const camel = (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
  answers = new Proxy(answers, { get: (all, op) => all[op] ?? op }); // each returns its name
  for (const { name, operations } of types) {
    const object = holdfast[camel(name)]('it', {});
    for (const { name: op, parameters } of operations) {
      const args = parameters.map((_, i) => i);
      const result = await object[camel(op)](...args);
      if (op !== 'lost') assert.equal(result, op);
      assert.deepEqual([calls.at(-1).op, calls.at(-1).args], [op, args]);
    }
  }
  assert.ok(calls.length > 300);
});

test('an object that could not be made is tried again with the next call', async () => {
  const create = answers.create;
  answers.create = new errors.WrongType('it is a list');
  const jobs = holdfast.queue({ maxsize: 1 });
  await assert.rejects(jobs.size(), errors.WrongType);
  answers.create = create;
  await jobs.size();
  const making = { type: 'queue', options: { maxsize: 1 } };
  assert.deepEqual(calls.map(({ args }) => args), [making, making, []]);
});

test('each proxy of a lock is a holder, and shares it with the proxies made by with()', async () => {
  const [one, other] = [holdfast.lock('door'), holdfast.lock('door')];
  for (const lock of [one, one.with({ timeout: 5 }), other]) await lock.acquire(0);
  const [first, second, third] = calls.filter(({ op }) => op === 'acquire').map(({ holder }) => holder);
  assert.ok(first && first === second && first !== third);
});

test('a guard fences calls, and a batch is one call', async () => {
  answers.batch = [null, 3];
  const stock = holdfast.dict('stock').with({ guard: { lock: 'door', token: 9, signal: 'is not sent' } });
  const each = [];
  const results = await stock.batch((batch) => each.push(batch.set('pears', 3), batch.get('pears')));
  assert.deepEqual([results, await Promise.all(each)], [[null, 3], [null, 3]]);
  assert.deepEqual(calls[1], {
    to: 'object.stock', op: 'batch', incarnation: 5, guard: { lock: 'door', token: 9 },
    args: [[{ op: 'set', args: ['pears', 3] }, { op: 'get', args: ['pears'] }]],
  });
  answers.batch = new errors.Failed('no pears', { type: 'KeyError' });
  let kept;
  await assert.rejects(stock.batch((batch) => { // its calls reject, too, and nobody has to look
    kept = batch;
    batch.delete('pears');
  }), { code: 'Failed', type: 'KeyError', message: 'no pears' });
  assert.throws(() => kept.clear(), /takes no more calls/);
});

test('whoever is aborted under a lock releases it', async () => {
  answers.lease = () => ({ token: 9, lease_ms: 0, waited_ms: 0 });
  const abort = new AbortController();
  const door = holdfast.lock('door').with({ signal: abort.signal });
  await assert.rejects(door.using(async () => {
    abort.abort(new Error('enough'));
    await door.locked();
  }), /enough/);
  assert.deepEqual(calls.map(({ op }) => op), ['create', 'lease', 'lost', 'release']);
  assert.equal(new Set(calls.slice(1).map(({ holder }) => holder)).size, 1);
});

test('a call can be aborted while its object is still being found', async () => {
  const never = new errors.Unavailable('later');
  answers.create = () => {
    abort.abort(new Error('enough'));
    return never;
  };
  const abort = new AbortController();
  await assert.rejects(holdfast.queue('jobs').with({ signal: abort.signal }).get(), /enough/);
  assert.throws(() => holdfast.queue('jobs').with({ timeout: '5' }), /'timeout' is a number/);
});

test('an object of a class of others has the methods that it has there', async () => {
  answers.raise_salary = 55_000;
  answers.find = { name: 'bob', type: 'Employee', incarnation: 5 };
  const bob = await holdfast.object('Employee', 'bob', { args: ['bob'] });
  assert.equal(await bob.raise_salary(10), 55_000);
  assert.equal(await (await holdfast.find('bob')).with({ timeout: 10 }).raise_salary(10), 55_000);
  assert.deepEqual(await bob.reference(), new Reference('bob', 'Employee', 5));
  await holdfast.list('staff').append(bob);
  assert.deepEqual(calls.at(-1).args, [{ $ref: { name: 'bob', type: 'Employee', incarnation: 5 } }]);
  assert.throws(() => JSON.stringify(holdfast.dict()), /await object.reference\(\)/);
});

test('for await takes items until the queue is shut down', async () => {
  const items = ['a', 'b'];
  answers.get = () => items.shift() ?? new errors.Failed('over', { type: 'ShutDown' });
  const got = [];
  for await (const item of holdfast.queue('jobs')) got.push(item);
  assert.deepEqual(got, ['a', 'b']);
});

test('a subscription moves past a message when the loop asks for the next one', async () => {
  answers.next = { first: 7, messages: ['a', 'b', 'c'], next: 10 };
  for await (const message of holdfast.topic('news').follow('reader')) if (message === 'c') break;
  assert.deepEqual(calls.at(-1).args, ['reader', 8]);
});

test('a follower that may skip lost messages says so in each call', async () => {
  answers.next = answers.read = { first: 7, messages: ['a'], next: 8 };
  for (const [from, args] of [['reader', { name: 'reader', skip_lost: true }], [1, { from: 1, skip_lost: true }]]) {
    assert.equal((await holdfast.topic('news').follow(from, { skipLost: true }).next()).value, 'a');
    assert.deepEqual(calls.at(-1).args, args);
  }
});

test('a watch begins with the state and continues where it was', async () => {
  answers.facts = ({ args: [from] }) => (from === 0
    ? { facts: [], next: 3, gap: { number: 2, state: [{ fact: 'became', parts: { value: 5 } }] } }
    : { facts: [{ number: 3, fact: 'became', parts: { value: 6 } }], next: 4, gap: null });
  const changes = [];
  for await (const change of holdfast.counter('hits').watch()) if (changes.push(change) === 2) break;
  assert.deepEqual(changes, [
    { number: 2, state: [{ fact: 'became', parts: { value: 5 } }] }, { number: 3, fact: 'became', parts: { value: 6 } },
  ]);
});

test('an error shows who made the call', async () => {
  answers.get = new errors.Empty('nothing to take');
  const error = await (async function caller() {
    return await holdfast.queue('jobs').get();
  })().catch((thrown) => thrown);
  assert.match(error.stack, /^Empty: nothing to take\n[^]*caller/);
});

test('a member that two pages have comes once, and a small set takes one call', async () => {
  answers.members = [1];
  assert.deepEqual(await holdfast.set('seen').members(), [1]);
  assert.deepEqual(calls.map(({ op }) => op), ['create', 'members']);
  answers.members = new errors.TooLarge('it does not fit');
  const twice = { $bytes: 'YQ==' };
  answers.range_before = ({ args }) => ({ $tuple: args[0] === null ? [2, [twice, 3]] : [0, [1, twice]] });
  assert.deepEqual(await holdfast.set('seen').members(), [1, Buffer.from('a'), 3]);
});

test('a read stays too large if one item does not fit', async () => {
  answers.copy = new errors.TooLarge('it does not fit');
  answers.describe = { facts: 1 };
  answers.range_before = new errors.TooLarge('one item');
  await assert.rejects(holdfast.list('log').copy(), { code: 'TooLarge', message: /one item/ });
});
