// Listeners, children and the changes of a dict. ClientListenersTest has the host and the classes.
import assert from 'node:assert/strict';
import { EventEmitter, on } from 'node:events';
import { test } from 'node:test';
import { connect, errors, Reference, sameObject } from '../../../clients/node/index.js';

const [direct, cuttable, key] = process.argv.slice(2);

/** Runs a test with a new foyer. `hear` and the client's notices add to what `next` returns. */
function withFoyer(title, body, options = {}) {
  test(title, { timeout: 30_000 }, async (t) => {
    const other = await connect(direct, { key });
    const client = await connect(cuttable, { key, ...options });
    t.after(() => Promise.all([client.close(), other.close()]));
    const stagehand = await other.find('stagehand');
    const name = await stagehand.new_foyer();
    const emitter = new EventEmitter();
    const heard = on(emitter, 'heard');
    const hear = (event) => emitter.emit('heard', event);
    const next = async () => (await heard.next()).value[0];
    client.onListenerNotice(hear);
    await body({ t, client, other, stagehand, name, foyer: await client.find(name), hear, next });
  });
}

withFoyer('a dict reports its changes until it is closed', async ({ client, other, stagehand, hear, next }) => {
  const stock = other.dict('node-stock');
  await stock.set('tea', [1]);
  const listening = await client.dict('node-stock').listen(hear);
  await stock.at(['tea'], 'append', [2]);
  await stagehand.cut();
  await stock.popitem();
  await stock.put(7, null, 1);
  for (const change of [{ kind: 'set', key: 'tea', value: [1, 2] }, { kind: 'removed', key: 'tea' },
    { kind: 'set', key: 7, value: null }, { kind: 'expired', key: 7 }]) assert.deepEqual(await next(), change);
  await stock.batch((all) => [1, 2, 3].forEach((each) => all.set(each, 'x'.repeat(600_000))));
  assert.deepEqual(await next(), { kind: 'gap' });
  await stock.clear();
  for (const each of [1, 2, 3]) assert.deepEqual(await next(), { kind: 'removed', key: each });
  listening.close();
  await listening.ended;
}, { lease: 0 });

withFoyer("a dict's listener ends with its dict, and quietly with its client", async ({ client, hear }) => {
  const dict = client.dict();
  const [dropped, closed] = [await dict.listen(hear), await client.dict().listen(hear)];
  await dict.drop();
  await assert.rejects(dropped.ended, errors.ObjectGone);
  await client.close();
  await closed.ended;
});

withFoyer('the next dict of the name begins with a gap', async ({ client, hear, next }) => {
  const dict = client.dict('node-replaced');
  await dict.listen(async (change) => {
    if (change.key !== 'first') return hear(change);
    await dict.drop();
    return Promise.all([dict.set('a', 1), dict.set('b', 2)]);
  });
  await dict.set('first', 0);
  assert.deepEqual(await next(), { kind: 'gap' });
});

withFoyer('an unused proxy is an argument, and comes back as a reference', async ({ client, foyer }) => {
  const [list, counter] = [client.list(), client.counter()];
  const item = { counter, n: 1 };
  const appended = [list.append(item), list.batch((one) => one.append(client.event())), list.append('last')];
  item.n = 2;
  await Promise.all(appended);
  const [first, second, last] = await list.copy();
  assert.deepEqual([first, second.type, last], [{ counter: await counter.reference(), n: 1 }, 'event', 'last']);
  assert.equal(first.counter.add, undefined);
  const echoed = await foyer.echo(counter);
  assert.ok(echoed instanceof Reference && sameObject(echoed, counter));
  assert.deepEqual(echoed, first.counter);
  assert.deepEqual(structuredClone(echoed), JSON.parse(JSON.stringify(echoed)));
  assert.equal(echoed.error, undefined);
  assert.equal(await client.at(echoed).add(2), 2);
  assert.equal(await client.at(counter).compareAndSet(2, 3), true);
});

withFoyer('children are proxies', async ({ client, foyer }) => {
  const [tea, rum] = [await foyer.open('tea'), await foyer.open('rum')];
  assert.deepEqual((await foyer.talks()).map((talk) => sameObject(talk, tea)), [true, false]);
  assert.equal(await foyer.has(rum), true);
  const list = client.list();
  await list.append(tea);
  for (const same of [tea, client.at(tea), await list.pop(), await client.find((await tea.reference()).name)]) {
    assert.equal(await same.name(), 'tea');
  }
  await tea.describe();
  await tea.drop();
  await assert.rejects(tea.name(), errors.ObjectGone);
  await assert.rejects(tea.join(() => {}), errors.ObjectGone);
});

withFoyer('events come one at a time, also after a failure, until removal', async ({ t, foyer, hear, next }) => {
  const logged = t.mock.method(console, 'error', () => {});
  const talk = await foyer.open('tea');
  const listener = async (text) => {
    if (text === 'bad') throw new Error(text);
    hear(text === 'ask' ? await talk.name() : text);
  };
  await Promise.all([talk.join(listener), ...['ask', 'bad', 'b'].map((text) => talk.say(text, 1))]);
  assert.deepEqual([await next(), await next(), logged.mock.callCount()], ['tea', 'b', 1]);
  assert.equal(await talk.leave(listener), true);
  await talk.say('unheard', 1);
  await talk.join(hear);
  await talk.say('last', 1);
  assert.equal(await next(), 'last');
});

withFoyer('an object hears the events for which it has methods', async ({ foyer, hear, next }) => {
  await foyer.add_usher(new class {
    #hear = hear;

    async onOpened(talk) {
      this.#hear(await talk.name());
    }
  }());
  await foyer.open('tea');
  assert.equal(await next(), 'tea');
  await foyer.observe({ property_change: hear });
  await foyer.rename('hall');
  assert.ok(Object.values(await next()).includes('hall'));
  await assert.rejects(foyer.add_usher(hear), errors.BadArguments);
  await assert.rejects(foyer.add_usher({ wrong() {} }), /needs one of the methods .*on_opened/);
  await assert.rejects(foyer.echo(hear), /takes no listener as argument 1/);
});

withFoyer('a listener survives a reconnect', async ({ other, stagehand, foyer, hear, next }) => {
  const talk = await foyer.open('tea');
  await talk.join(hear);
  for (const text of ['a', 'b', 'c']) {
    await stagehand.cut();
    await other.at(talk).say(text, 1);
    assert.equal(await next(), text);
  }
});

withFoyer('a listener ends with its session, and can return', async ({ stagehand, name, foyer, hear, next }) => {
  const talk = await foyer.open('tea');
  await talk.join(hear);
  await stagehand.cut_until_noticed();
  const { listener, object, kind } = await next();
  assert.deepEqual([listener, object, kind], [hear, name, 'ended']);
  await talk.join(hear);
  await talk.say('again', 1);
  assert.equal(await next(), 'again');
}, { lease: 0 });

withFoyer('the owner hears of missed events, and of the end of the object', async ({ foyer, next }) => {
  const talk = await foyer.open('tea');
  await talk.join((text) => text === 'flood' && talk.say('x'.repeat(10_000), 20_000));
  await talk.say('flood', 1);
  assert.equal((await next()).kind, 'missed');
  await foyer.drop();
  assert.equal((await next()).kind, 'ended');
});

withFoyer('a key sends the events of its stored calls until it is deleted', async ({ client, name, hear, next }) => {
  const table = await client.find(`table/${name}`);
  await table.join(hear);
  await assert.rejects(table.say('rude'), /mind your words/);
  for (const text of ['hello', 'bye']) await table.say(text);
  assert.deepEqual([await next(), await next(), (await next()).kind], ['hello', 'bye', 'ended']);
});
