// How the calls of one client affect each other.
import assert from 'node:assert/strict';
import { after, before, beforeEach, test } from 'node:test';
import { connect, errors } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

let host;
let holdfast;
let calls; // the bodies that came
let answers; // by operation: a function that returns the result, an error, or a promise of either

before(async () => {
  host = await ScriptedHost.start(async (frame, connection) => {
    if (!frame.body?.op) return;
    calls.push(frame.body);
    const result = await answers[frame.body.op]?.(frame.body) ?? null;
    const { code, message } = result ?? {};
    if (code) connection.say({ type: 'err', address: frame.replyAddress, message, error: { code, message } });
    else connection.answer(frame, { result });
  });
  holdfast = await connect(host.address, { key: KEY });
});

beforeEach(() => {
  calls = [];
  const grant = () => ({ token: 1, lease_ms: 0, waited_ms: 0 });
  answers = {
    create: ({ args }) => ({ name: args[1], type: args[0], incarnation: 5, created: true }),
    lease: grant, lease_write: grant, lost: () => 'released',
  };
});

after(async () => {
  await holdfast.close();
  await host.stop();
});

const holdersOf = (pattern) => calls.filter(({ op }) => pattern.test(op)).map(({ holder }) => holder);

for (const [type, using, acquire, release] of [['rlock', 'using', 'acquire', 'release'],
  ['condition', 'using', 'acquire', 'release'], ['rwlock', 'usingWrite', 'acquireRead', 'releaseRead']]) {
  test(`blocks side by side are different holders of a ${type}, and nested blocks are one`, async () => {
    const lock = holdfast[type]('door');
    await Promise.all([1, 2].map(() => lock[using](() => lock[using](() => lock.token()))));
    const [first, second] = holdersOf(/^lease/);
    assert.notEqual(first, second);
    assert.deepEqual(holdersOf(/^lease/).slice(2).sort(), [first, second].sort());
    assert.deepEqual(holdersOf(/^token/).sort(), [first, second].sort());
    assert.deepEqual(holdersOf(/^release/).sort(), [first, first, second, second].sort());
  });

  test(`another task neither joins nor ends a block of a ${type}`, async () => {
    const lock = holdfast[type]('door');
    const block = lock[using](() => {});
    const outside = [lock[acquire](), lock[release]()];
    await Promise.all([block, ...outside.map((call) => assert.rejects(call, errors.NotOwner))]);
    await lock[acquire]();
    await lock[release]();
  });
}

test('no call and no batch overtakes a batch', async () => {
  let answered = 0;
  const seen = [];
  answers.batch = async ({ args }) => {
    seen.push(answered);
    await holdfast.counter('other').add(); // the client has sent all that it does not hold back
    answered++;
    return args[0].map(() => 1);
  };
  answers.get = () => seen.push(answered);
  const [a, b, c] = ['a', 'b', 'c'].map((name) => holdfast.counter(name));
  await Promise.all([holdfast.batch((of) => [of(a).add(), of(b).add()]), b.get(), holdfast.counter('b').get(),
    holdfast.batch((of) => [of(b).add(), of(c).add()]), c.get()]);
  assert.deepEqual(seen, [0, 1, 1, 1, 2]);
});

for (const [end, terms, error] of [['deadline', () => ({ timeout: 1 }), errors.Timeout],
  ['signal', () => ({ signal: AbortSignal.timeout(1) }), { name: 'TimeoutError' }]]) {
  test(`a call behind a batch ends with its ${end}, and is never sent`, { timeout: 20_000 }, async (t) => {
    const answer = Promise.withResolvers();
    t.after(() => answer.resolve([1]));
    answers.batch = () => answer.promise;
    const counter = holdfast.counter('late');
    const batch = holdfast.batch((of) => [of(counter).add()]);
    await assert.rejects(counter.with(terms()).add(), error);
    answer.resolve([1]);
    await Promise.all([batch, counter.get()]);
    assert.deepEqual(calls.map(({ op }) => op).filter((op) => op !== 'create'), ['batch', 'get']);
  });
}

for (const [type, read] of [['list', 'copy'], ['list', 'reversed'], ['array', 'tolist']]) {
  test(`${read} in pages fails if the ${type} changes`, async () => {
    let facts = 7;
    answers[read] = () => new errors.TooLarge('it does not fit');
    answers.describe = () => ({ facts });
    answers.range_before = ({ args }) => ({ $tuple: [args[0] === null ? 1 : 0, [4]] });
    assert.deepEqual(await holdfast[type]('log')[read](), [4, 4]);
    answers.describe = () => ({ facts: facts++ });
    await assert.rejects(holdfast[type]('log')[read](), { type: 'RuntimeError', message: /changed while it was read/ });
  });
}
