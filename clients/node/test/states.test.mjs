// What a search and a follower do when calls fail. src/test/node/actors.mjs has the cases with a real host.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { errors } from '../index.js';
import { TARGET } from '../lib/shared-object.js';
import { States } from '../lib/states.js';
import { Opaque } from '../lib/values.js';

/** States whose host gives these answers, and the calls that it has got. */
function scripted(answers, patience = 60_000, requireReading = () => {}) {
  const calls = [];
  const answer = async (...args) => {
    calls.push(args);
    const next = answers.shift();
    if (next instanceof Error) throw next;
    return next;
  };
  const host = { actorState: answer, actorStates: answer, readAs: answer, mendState: answer, requireReading,
    searchStates: answer, totalStates: answer };
  return [new States({ with: () => host }, { patience }), calls];
}

test('a follower goes on after a failover, and ends when it is denied', async () => {
  const [states, calls] = scripted([{ number: 1 }, new errors.Unknown('lost'), { number: 1 },
    new errors.Unavailable('no leader'), { number: 5 }, new errors.Denied('no more')], 0);
  const numbers = [];
  await assert.rejects(async () => {
    for await (const { number } of states.follow('cart', 1)) numbers.push(number);
  }, errors.Denied);
  assert.deepEqual(numbers, [1, 5]);
  assert.deepEqual(calls.map(([, seen]) => seen), [null, 1, 1, 1, 1, 5]);
});

test('a question is asked again after a failure without a wait, and an equal answer is skipped', async () => {
  const [states, calls] = scripted([0, 1, 1, 2, 3].map((number) => ({ number })));
  const answers = [[], new errors.Unavailable('no worker'), ['tea'], ['tea'], new errors.Denied('no more')];
  const items = () => (answers[0] instanceof Error ? Promise.reject(answers.shift()) : answers.shift());
  const cart = { [TARGET]: { reference: { name: 'cart/1', incarnation: 0 } }, with: () => ({ items }) };
  const seen = [];
  await assert.rejects(async () => {
    for await (const now of states.followAnswers(cart, (c) => c.items())) seen.push(now.pop());
  }, errors.Denied);
  assert.deepEqual(seen, [undefined, 'tea']);
  assert.deepEqual(calls.map(([, ...wait]) => wait), [[null, 0], [0, 1_000], [1, 0], [1, 20_000], [2, 20_000]]);
});

test('a question ends before it runs, when a deployment has made its operation write', async () => {
  let calls = 0;
  const [states] = scripted([{ number: 1 }, { number: 2 }], 60_000, () => {
    if (calls > 0) throw new errors.BadArguments('cart.items is not marked');
  });
  const cart = { [TARGET]: { reference: { name: 'cart/1', incarnation: 0 } }, with: () => ({ items: () => ++calls }) };
  const follower = states.followAnswers(cart, (c) => c.items());
  assert.equal((await follower.next()).value, 1);
  await assert.rejects(follower.next(), errors.BadArguments);
  assert.equal(calls, 1);
});

test('a search repeats a page, passes an empty one, and asks no further than it is read', async () => {
  const [states, calls] = scripted([{ states: [], next: 'a' }, new errors.Unavailable('no leader'),
    { states: [{ key: 'b' }], next: 'b' }]);
  for await (const { key } of states.states('cart')) {
    assert.equal(key, 'b');
    break;
  }
  assert.deepEqual(calls.map(([, , after]) => after), ['', 'a', 'a']);
});

test('a sorted search is never answered unsorted after a misspelled option', async () => {
  await assert.rejects(scripted([])[0].page('cart', { sort: 'a' }), /no option 'sort'/);
  await assert.rejects(scripted([])[0].totals('cart', { status: 'open' }), /no option 'status'/);
});

test('totals are asked again after a failover, and a sum of decimals keeps its digits', async () => {
  const total = new Opaque({ $foreign: { parts: '12345678901234567.10' } });
  const [states, calls] = scripted([new errors.Unavailable('no leader'), { sums: { total, items: 7 } }]);
  const { sums } = await states.totals('cart', { sum: ['total', 'items'], version: 2 });
  assert.deepEqual(sums, { total: '12345678901234567.10', items: 7 });
  assert.deepEqual(calls[1], [{ versions: [2] }, 'total_states', ['cart/', [], ['total', 'items']]]);
});

test('each read can name its version', async () => {
  const [states, calls] = scripted([{}, { state: {} }, { states: [], next: null }, { entries: [], next: null }]);
  await states.state('cart', 1, { version: 2 });
  await states.until('cart', 1, () => true, { version: 2 });
  await states.states('cart', { version: 2 }).next();
  await states.entries('cart', 1, 'lines', { version: 2 }).next();
  assert.deepEqual(calls.map(([{ versions }, operation, [name]]) => `${versions} ${operation} ${name}`),
    ['2 actor_state cart/1', '2 actor_state cart/1', '2 actor_states cart/', '2 actor_entries cart/1']);
});

test('an edit in another version says what it has seen', async () => {
  const seen = { actor: 'cart/1', number: 5, version: 1, state: { euros: 3 } };
  const [states, calls] = scripted([{ version: 2 }, seen, seen, null]);
  await states.mend('cart', 1, { euros: 7 }, { version: 1 });
  assert.deepEqual(calls.at(-1), ['cart/1', 5, [['euros', 7], { as_seen: true }], { euros: 3 }, 1]);
});

test('a read gives up after the reconnect timeout', async () => {
  await assert.rejects(scripted([new errors.Unavailable('no leader')], 0)[0].state('cart', 1), errors.Unavailable);
});
