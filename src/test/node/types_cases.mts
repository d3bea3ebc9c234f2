// What TypeScript accepts and refuses: compiled by a test, never run.
import { connect, errors, Worker, type Hold, type Literal, type SharedLock, type SharedQueue } from 'holdfast';

interface Job {
  row: number;
}

const holdfast = await connect('localhost:7870', { key: 'secret', lease: 5_000 });
const jobs: SharedQueue<Job> = holdfast.queue<Job>('jobs', { maxsize: 10, kind: 'fifo' });
await jobs.put({ row: 7 }, 500);
// @ts-expect-error: a job has a row
await jobs.put({ line: 7 });
await jobs.consume((leased) => leased.item.row > 0 || leased.fail('no row', { retry: false }), { timeLimit: null });
// @ts-expect-error: so has the item of a worker loop
await jobs.consume((leased) => leased.item.line);
// @ts-expect-error: there is no such option
holdfast.queue('jobs', { size: 10 });
// @ts-expect-error: an array needs a typecode
holdfast.array();
for await (const { row } of jobs.with({ signal: AbortSignal.timeout(500) })) row.toFixed();
const lease = await jobs.lease(5_000);
await jobs.acknowledge(lease.id + lease.item.row);

const stock = holdfast.dict<string, number>();
const pears: number | null = await stock.get('pears');
// @ts-expect-error: it may be null
(await stock.get('pears')).toFixed();
for (const [name, count] of await stock.items()) name.padEnd(count);
const results: unknown[] = await stock.batch((calls) => {
  calls.set('apples', pears ?? 0);
  calls.delete('pears');
});
await holdfast.batch((together) => together(stock).set('apples', 1), { idempotencyKey: 'delivery-81' });

const lock: SharedLock = holdfast.lock('stock-lock');
const sum: number = await lock.using(async (hold: Hold) => {
  hold.signal.throwIfAborted();
  return stock.with({ guard: hold }).increment('apples', results.length);
});

interface Employee {
  raise_salary(percent: number): Promise<number>;
}
const bob = holdfast.object<Employee>('Employee', 'bob', { args: ['bob', 50_000] });
await bob.raise_salary(sum);
// @ts-expect-error: an employee cannot fly
await bob.fly();
const anybody = await holdfast.find('ann');
await anybody.fly(await bob.reference());

const cart = holdfast.actor<{ add(sku: string, count: number): Promise<number> }>('cart', 42);
(await cart.with({ timeout: 500 }).add('tea', 2)).toFixed();
// @ts-expect-error: a count is a number
await cart.add('tea', 'two');
// @ts-expect-error: an actor has a key
holdfast.actor('cart');
await holdfast.actor('cart', '42').items();

const auction = holdfast.actor<{ bid_of(name: string): Promise<number | null> }>('auction', 7);
(await holdfast.until(auction, (a) => a.bid_of('ann'), (bid): bid is number => bid !== null)).toFixed();
// @ts-expect-error: the answer may be null
for await (const bid of holdfast.follow(auction, (a) => a.bid_of('ann'))) bid.toFixed();
// @ts-expect-error: a name is text
await holdfast.until(auction, (a) => a.bid_of(1), Boolean);
await holdfast.until(holdfast.actor('cart', 42), (c) => c.items(), (items) => items.tea > 1);

interface Order { status: 'paying' | 'paid'; total: number }
// @ts-expect-error: it may have no state
(await holdfast.state<Order>('order', 42)).state.total.toFixed();
for await (const { state } of holdfast.states<Order>('order', { where: [['total', '>=', 100]] })) state.total.toFixed();
for await (const { key, value } of holdfast.entries<string, number>('event', 'gala', 'seats', { from: 100 })) {
  value.padEnd(key + 1);
}
for await (const { state } of holdfast.follow<Order>('order', 42)) state?.total.toFixed();
(await holdfast.until<Order>('order', 42, (order) => order.status === 'paid')).total.toFixed();
await holdfast.mend<Order>('order', 42, (order) => ({ total: order.total + 1, 'address.city': 'Ulm' }));
// @ts-expect-error: there is no such status
await holdfast.mend<Order>('order', 42, { status: 'payed' });

for await (const change of stock.watch()) {
  if ('state' in change) change.state?.length.toFixed();
  else change.fact.trim();
}

try {
  await jobs.getNowait();
} catch (error) {
  if (error instanceof errors.Empty) error.code.trim();
  if (error instanceof errors.Failed && error.type === 'KeyError') error.arguments.pop();
}

class Thermometer {
  constructor(readonly place: string) {}
}
const worker = new Worker({ parallel: 8 }).host(Thermometer).offer((celsius: number) => celsius * 1.8 + 32, 'fahrenheit');
await worker.attach('localhost:7870', { key: 'secret' });
(await holdfast.pool('workers').map<number>('fahrenheit', new Set([20]), { concurrency: 8 }))[0].toFixed();
// @ts-expect-error a worker's function is called by its name
await holdfast.pool('workers').map(Math.sqrt, [4]);
const buyer = await holdfast.queue<Literal>('buyers').get();
await holdfast.actor('customer', buyer).with({ idempotencyKey: buyer }).greet(buyer.toString());
await holdfast.lock(buyer).using(() => holdfast.state('customer', buyer));
await worker.close();
await holdfast.close();

declare module 'holdfast' {
  interface Actors {
    booking: {
      operations: { cancel(seat: number): Promise<string>; describe(language: string): Promise<string> };
      state: object;
      entries: object;
    };
  }
}
(await holdfast.actor('booking', buyer).describe('de')).trim();
// @ts-expect-error its own cancel takes a number
await holdfast.actor('booking', buyer).cancel('7');

const listening = await holdfast.dict<string, Job>().listen((change) => change.kind === 'set' && change.value.row);
listening.close();
// @ts-expect-error: only a change of the kind 'set' has a value
await holdfast.dict<string, Job>('rows').listen((change) => change.value.row);
holdfast.onListenerNotice(({ kind, listener }) => kind === 'ended' && holdfast.at(jobs).join(listener));
