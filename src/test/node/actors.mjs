// Calls the actors of the shop: actors.mjs HOST:PORT KEY calls|states|entries|removal
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { HoldfastError, connect } from '../../../clients/node/index.js';

const [at, key, part] = process.argv.slice(2);
const holdfast = await connect(at, { key });

async function calls() {
  const cart = holdfast.actor('cart', 300);
  assert.deepEqual(await Promise.all([cart.add('tea', 2), holdfast.actor('cart', '300').add('tea', 1)]), [2, 3]);
  await assert.rejects(cart.add_and_fail('tea'), { code: 'Failed', message: /declined/ });
  assert.deepEqual(await cart.with({ timeout: 60_000 }).items(), { tea: 3 });
  const carts = holdfast.list();
  await carts.append(cart);
  assert.equal(await holdfast.at(await carts.pop()).add('tea', 1), 4);

  await holdfast.actor('cart', "node/o'hara 100%*").add('tea', 1);
  assert.deepEqual(await (await holdfast.find('cart/node/o%27hara 100%25%2A')).items(), { tea: 1 });
  assert.equal(await holdfast.actor('counter', 'node').bump(), 1);
  assert.equal(await (await holdfast.find('counter/node')).bump(), 2);
  await assert.rejects(holdfast.actor('kart', 1).items(), { code: 'NoSuchObject', message: /cart, counter, stock/ });
  await assert.rejects(holdfast.actor('cart', '\ud800').items(), { code: 'BadArguments' });
}

async function states() {
  const keysOf = async (options) => {
    const keys = [];
    for await (const { key } of holdfast.states('cart', { prefix: 'seen*', ...options })) keys.push(key);
    return keys;
  };
  assert.equal((await holdfast.state('cart', 'seen*1')).state, null);
  const follower = holdfast.follow('cart', 'seen*1');
  assert.equal((await follower.next()).value.state, null);
  const full = holdfast.until('cart', 'seen*1', ({ items }) => items.tea > 5);
  await Promise.all([1, 2, 3].map((count) => holdfast.actor('cart', `seen*${count}`).add('tea', count)));
  const first = await holdfast.state('cart', 'seen*1');
  assert.deepEqual([first.key, first.state], ['seen*1', { items: { tea: 1 } }]);
  assert.deepEqual((await follower.next()).value, first);

  assert.deepEqual(await keysOf({ where: { 'items.tea': 2 } }), ['seen*2']);
  assert.deepEqual(await keysOf({ where: [['items.tea', '>', 1], 'items.tea!=2'] }), ['seen*3']);
  for (const values of [[2, 7], new Set([2, 7])]) {
    assert.deepEqual(await keysOf({ where: [['items.tea', 'in', values]] }), ['seen*2']);
  }
  await assert.rejects(keysOf({ where: { itms: 1 } }), { code: 'BadArguments', message: /items/ });
  await assert.rejects(keysOf({ where: new Map() }), TypeError);

  const sorted = { prefix: 'seen*', orderBy: '-items.tea' };
  assert.deepEqual(await keysOf(sorted), ['seen*3', 'seen*2', 'seen*1']);
  const { next } = await holdfast.page('cart', { ...sorted, limit: 2, after: null });
  assert.deepEqual(await holdfast.page('cart', { ...sorted, after: next }),
    { states: [first], next: null, read: 3, index: [] });
  await assert.rejects(holdfast.page('cart', { after: next }), { code: 'BadArguments', message: /another search/ });
  assert.deepEqual(await holdfast.totals('cart', { prefix: 'seen*', where: 'items.tea>1', sum: 'items.tea' }),
    { count: 2, sums: { 'items.tea': 5 }, read: 3, index: [] });

  await holdfast.mend('cart', 'seen*1', ({ items }) => ({ 'items.milk': items.tea, 'items.tea': 6 }));
  assert.deepEqual(await full, { items: { milk: 1, tea: 6 } });
  await holdfast.mend('cart', 'seen*1', { 'items.milk': undefined });
  assert.deepEqual((await follower.next()).value.state, { items: { tea: 6 } });
  await assert.rejects(holdfast.mend('cart', 'seen*1', { items: 'none' }), { code: 'BadArguments' });
  await assert.rejects(holdfast.mend('cart', 'seen*9', { items: {} }), { code: 'NoSuchObject' });
  await assert.rejects(holdfast.mend('cart', 'seen*2', async () => {
    await holdfast.actor('cart', 'seen*2').add('tea', 1);
    return { items: {} };
  }), { code: 'StaleToken' });

  await answers();
  await assert.rejects(holdfast.until('cart', 'seen*1', () => false, { signal: AbortSignal.timeout(1) }),
    { name: 'TimeoutError' });
  const ended = assert.rejects(follower.next(), HoldfastError);
  await holdfast.close();
  await ended;
}

async function answers() {
  const cart = holdfast.actor('cart', 'asked');
  const teas = holdfast.follow(cart, async (c) => (await c.items()).tea);
  assert.equal((await teas.next()).value, undefined);
  await assert.rejects(holdfast.until(cart, (c) => c.add('tea', 1), () => true), /cart.add is not marked/);
  await assert.rejects(holdfast.until(cart, (c) => c.itms(), () => true), { code: 'NoSuchOperation' });
  await assert.rejects(holdfast.until(cart, () => cart.items(), () => true), /the proxy that it is given/);
  await assert.rejects(holdfast.until('cart', (c) => c.items(), () => true), /holdfast.actor\(\)/);
  await assert.rejects(holdfast.until(cart, (c) => c.items(), () => false, { signal: AbortSignal.timeout(50) }),
    { name: 'TimeoutError' });

  const [example] = /^const items = await holdfast.until\(cart[^`]*/m.exec(await readFile('docs/node.md', 'utf8'));
  const shown = [];
  const show = (now) => {
    shown.push(now);
    throw new RangeError('enough');
  };
  const guide = new Function('holdfast', 'cart', 'show', `return (async () => { ${example} })();`);
  const ended = assert.rejects(guide(holdfast, cart, show), RangeError);
  await cart.add('tea', 2);
  await ended;
  assert.deepEqual([shown, (await teas.next()).value], [[{ tea: 2 }], 2]);
}

/** The guestbook 1 has the lines -999 to 1500, and the guests "ana" and "bo". */
async function entries() {
  const keysOf = async (name, options) => {
    const keys = [];
    for await (const { key } of holdfast.entries('guestbook', 1, name, options)) keys.push(key);
    return keys;
  };
  assert.deepEqual((await holdfast.state('guestbook', 1)).entries, { guests: 2, lines: 2500 });
  assert.deepEqual(await keysOf('lines'), Array.from({ length: 2500 }, (_, at) => at - 999)); // a page ends with 0
  assert.deepEqual(await keysOf('lines', { from: 0, through: 5, before: 3, reverse: true }), [2, 1, 0]);
  assert.deepEqual(await keysOf('guests', { prefix: 'b' }), ['bo']);
}

/** The test deletes the cart, waits for its removal, and adds milk to the next one. */
async function removal() {
  const cart = holdfast.actor('cart', 'removed');
  const changes = cart.watch();
  const next = async () => (await changes.next()).value;
  assert.ok((await next()).state);
  console.log('WATCHING');
  while ((await next()).fact !== 'deleted');
  console.log('DELETED');
  await once(process.stdin, 'data');
  process.stdin.destroy();
  let change = await next();
  while (change.incarnation === undefined) change = await next();
  assert.deepEqual(change.state[0].parts.state, { items: { milk: 1 } });
  assert.deepEqual(await cart.items(), { milk: 1 });
}

await { calls, states, entries, removal }[part]();
await holdfast.close();
