// The races that a real host cannot show. The other cases are in src/test/node/listener_cases.mjs.
import assert from 'node:assert/strict';
import { EventEmitter, on } from 'node:events';
import { test } from 'node:test';
import { connect, errors, Reference } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

/** `next(op)` is the next call that has come, which must be of this operation if one is given. */
async function begin(t) {
  const emitter = new EventEmitter();
  const calls = on(emitter, 'call');
  const host = await ScriptedHost.start((frame, link) => frame.body?.op && emitter.emit('call', frame, link));
  const client = await connect(host.address, { key: KEY });
  t.after(() => client.close().then(() => host.stop()));
  const next = async (op) => {
    const [frame, link] = (await calls.next()).value;
    if (op) assert.equal(frame.body.op, op);
    return {
      op: frame.body.op, args: frame.body.args,
      answer: (result) => link.answer(frame, { result }), fail: (code) => link.refuse(frame, code),
    };
  };
  return { client, next, bell: client.at(new Reference('bell', 'Bell', 7)) };
}

const PLACES = { add: [{ position: 0, name: 'listener', methods: ['call'] }] };
const page = (next, events, held) => ({ stream: 's', next, events, held });

class Point {
  x = 1;

  move() {
    this.x++;
  }
}

test('an object without listeners gets instances as they were at the call, and in order', async (t) => {
  const { next, bell } = await begin(t);
  const point = new Point();
  const calls = [bell.add(point), bell.ring()];
  point.move();
  calls.push(bell.add(point));
  (await next('$listeners')).fail('NoSuchOperation');
  for (const [op, args] of [['add', [{ x: 1 }]], ['ring', []], ['add', [{ x: 2 }]]]) {
    const call = await next(op);
    assert.deepEqual(call.args, args);
    call.answer();
  }
  await Promise.all(calls);
  await assert.rejects(bell.add(() => {}), /Java object/);
});

test('a call is not sent after its deadline, its signal, or a failed first poll', async (t) => {
  const { next, bell } = await begin(t);
  const refused = assert.rejects(bell.add(() => {}), errors.Unavailable);
  await assert.rejects(bell.with({ timeout: 1 }).ring(), errors.Timeout);
  await assert.rejects(bell.with({ signal: AbortSignal.timeout(1) }).ring(), { name: 'TimeoutError' });
  (await next('$listeners')).answer(PLACES);
  (await next('$events')).fail('Unknown');
  await refused;
  await Promise.all([bell.last(), next('last').then((call) => call.answer())]);
});

test('only a poll that was sent after the answer of a call forgets its listener', async (t) => {
  const { client, next, bell } = await begin(t);
  const heard = [];
  client.onListenerNotice((notice) => heard.push(notice));
  const added = bell.add((event) => heard.push(event));
  (await next('$listeners')).answer(PLACES);
  (await next('$events')).answer(page(0, [], []));
  const [early, add] = [await next('$events'), await next('add')];
  assert.deepEqual(add.args, [{ $ref: { name: '1', type: '$function', incarnation: 0 } }]);
  add.answer();
  await added;
  early.answer(page(0, [], []));
  (await next('$events')).answer(page(2, [[[9], 'call', ['unknown']], [[1], 'call(String)', ['a']]], []));
  for (const op of ['ring', 'last']) await Promise.all([bell[op](), next(op).then((call) => call.answer())]);
  assert.deepEqual(heard, ['a']);
});

test('the poll after a lost one confirms the events that were heard', async (t) => {
  const { next, bell } = await begin(t);
  const heard = [];
  const added = bell.add((event) => heard.push(event));
  (await next('$listeners')).answer(PLACES);
  (await next('$events')).answer(page(0, [], []));
  const [poll, add] = [await next('$events'), await next('add')];
  add.answer();
  await added;
  poll.answer(page(7, [[[1], 'call', ['once']]], null));
  (await next('$events')).fail('Unknown');
  assert.deepEqual([(await next('$events')).args, heard], [['s', 7], ['once']]);
});

test("a dict's listener gets a gap for what is too large", async (t) => {
  const { client, next } = await begin(t);
  const dict = client.at(new Reference('stock', 'dict', 7));
  const heard = new Promise((resolve) => {
    dict.listen(resolve);
  });
  const gap = { facts: [], next: 5, gap: { number: 4, state: null }, incarnation: 7 };
  (await next('facts')).answer(gap);
  (await next('facts')).fail('Unavailable');
  (await next('facts')).fail('TooLarge');
  const again = await next('facts');
  again.answer(gap);
  assert.deepEqual([again.args[0], await heard], [0, { kind: 'gap' }]);
});

const BEFORE_CLOSE = {
  'after the answer': async (next) => (await next('$listeners')).answer({}),
  'although the object never answers': (next) => next('$listeners'),
};
for (const [when, ask] of Object.entries(BEFORE_CLOSE)) {
  test(`close() sends the calls that ask whether they pass a listener, ${when}`, { timeout: 20_000 }, async (t) => {
    const { client, next, bell } = await begin(t);
    const calls = Promise.allSettled([bell.add(new Point()), bell.ring()]);
    const closed = client.close();
    await assert.rejects(bell.late(), errors.Unavailable);
    await ask(next);
    assert.deepEqual((await next('add')).args, [{ x: 1 }]);
    await next('ring');
    await Promise.all([closed, calls]);
  });
}

test('many listeners that end together cause one warning', async (t) => {
  const { next, bell } = await begin(t);
  const warned = t.mock.method(process, 'emitWarning', () => {});
  const calls = Promise.all(Array.from({ length: 50 }, () => bell.add(() => {})));
  (await next('$listeners')).answer(PLACES);
  (await next('$events')).answer(page(0, []));
  let poll;
  for (let i = 0; i <= 50; i++) {
    const call = await next();
    if (call.op === 'add') call.answer();
    else poll = call;
  }
  await calls;
  poll.answer(page(0, []));
  const last = bell.add(() => {});
  const both = [await next(), await next()];
  both.find(({ op }) => op === '$events').answer({ ...page(0, [], []), stream: 'after a restart' });
  await next('$events');
  both.find(({ op }) => op === 'add').answer();
  await last;
  assert.equal(warned.mock.callCount(), 1);
});
