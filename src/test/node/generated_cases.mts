// Uses the declarations of 'holdfast types'. tsc checks it, and then it runs: generated_cases.mjs HOST:PORT KEY
import assert from 'node:assert/strict';
import { connect, Tuple } from 'holdfast';
import type { Actor, Literal } from 'holdfast';
import type { JavaEcho, PythonEcho } from './actors.js';

const holdfast = await connect(process.argv[2], { key: process.argv[3] });
const text = (literal: Literal): string => literal.json.$foreign.parts;
const ID = '123e4567-e89b-12d3-a456-426614174000';

// ---------------------------------------------------------------- Java

const java: Actor<'java_echo'> = holdfast.actor('java_echo', 'node');
const added = await java.with({ timeout: 30_000 }).add('tea', '1.50', 2);
assert.deepEqual([added.count + 1, text(added.total), added.due.getUTCFullYear()], [3, '3.00', 2026]);

const forJava: JavaEcho.EverythingInput = {
  flag: true, small: 7, large: 2n ** 60n, huge: 5, real: 2, price: added.total, bytes: new Uint8Array([1]),
  moment: new Date(0), local: '2026-12-01T10:00', zoned: '2026-12-01T10:00+01:00[Europe/Paris]', day: '2026-12-05',
  opens: '09:30', month: '2026-12', grace: 'PT30S', id: ID, stage: 'open', tags: ['gift'], cells: [{ x: 1, y: 2 }],
  seats: new Map([[7, 'ann']]), by_day: { '2026-12-05': new Uint8Array() }, by_cell: new Map([[Tuple.of(1, 2), 'a']]),
  shape: { type: 'circle', radius: 0.5 }, anything: null, shapes: [], by_flag: {}, by_stage: {}, by_name: {},
};
const ofJava = await java.echo(forJava);
assert.deepEqual([ofJava.large, ofJava.bytes.toString('hex'), ofJava.tags.has('gift'), ofJava.maybe, ofJava.month],
  [2n ** 60n, '01', true, null, '2026-12']);
assert.deepEqual([ofJava.day, ofJava.opens, ofJava.grace, ofJava.id].map(text), ['2026-12-05', '09:30', 'PT30S', ID]);
assert.equal(ofJava.seats instanceof Map && ofJava.seats.get(7)?.toUpperCase(), 'ANN');
assert.equal(ofJava.shape.type === 'circle' && ofJava.shape.radius, 0.5);
assert.deepEqual([ofJava.cells, ofJava.by_flag], [new Set([Tuple.of(1, 2)]), {}]);
const leaf = { name: 'leaf', children: [] };
assert.equal((await java.tree({ name: 'root', children: [leaf] })).children[0].children.length, 0);

await java.keep({ ...ofJava, by_day: {} });
assert.equal((await holdfast.state('java_echo', 'node')).state?.kept?.moment.getTime(), 0);
assert.equal((await holdfast.until('java_echo', 'node', (state) => state.count > 1)).count.toFixed(), '2');
assert.equal((await holdfast.until(java, (echo) => echo.count(), (count) => count > 1)).toFixed(), '2');
for await (const { value } of holdfast.entries('java_echo', 'node', 'prices')) assert.equal(text(value), '1.50');
for await (const { state } of holdfast.states('java_echo', { prefix: 'node' })) assert.equal(state.count, 2);
assert.equal((await holdfast.page('java_echo', { prefix: 'node', orderBy: '-count' })).states[0]?.state.count, 2);
assert.equal((await holdfast.totals('java_echo', { prefix: 'node', sum: ['count'] })).sums.count, 2);

// ---------------------------------------------------------------- Python

const python = holdfast.actor('python_echo', 'node');
assert.equal(text((await python.add('tea', '1.50')).total), '1.50');

const forPython: PythonEcho.EverythingInput = {
  flag: true, large: 5, real: 2, price: '19.90', data: new Uint8Array([1]), moment: new Date(0),
  local: '2026-12-01T10:00:00', day: '2026-12-05', opens: '09:30', grace: 'PT30S', id: ID, stage: 'open', level: 2,
  size: 's', maybe: null, tags: new Set(['gift']), frozen: [1], cells: [{ x: 1, y: 2 }], pair: ['a', '1.50', 'b'],
  numbers: [1], seats: new Map([[7, 'ann']]), by_day: {}, by_level: {}, by_cell: [[{ x: 1, y: 2 }, 'ship']],
  by_pair: new Map([[Tuple.of<unknown>(1, 'a'), 'b']]), by_name: { tea: 1.5 }, either: null, tree: { name: 'root' },
  shape: { __type__: 'Square', value: { side: 2 } }, span: { first: '2026-12-05', days: 2 }, options: {}, anything: 1,
  invoice: {
    total: '19.90', due: '2026-12-01T10:00:00Z', issued: '2026-11-01', grace: 'PT30S', tags: ['a'], by_number: {},
    payment: { kind: 'cash' },
  },
};
const ofPython = await python.echo(forPython);
assert.deepEqual([ofPython.price, ofPython.grace, ofPython.pair[1], ofPython.span.first].map(text),
  ['19.90', 'PT30S', '1.50', '2026-12-05']);
assert.deepEqual([ofPython.moment.getTime(), ofPython.frozen.has(1), ofPython.cells, ofPython.by_cell],
  [0, true, [{ x: 1, y: 2 }], [[{ x: 1, y: 2 }, 'ship']]]);
assert.deepEqual([ofPython.invoice.total.trim(), ofPython.invoice.due.trim(), ofPython.invoice.tags.join()],
  ['19.90', '2026-12-01T10:00:00Z', 'a']);

await python.keep({ ...ofPython, by_day: {} });
const stored = (await holdfast.state('python_echo', 'node')).state?.kept;
assert.deepEqual([stored?.price.trim(), stored?.moment.trim(), stored?.grace],
  ['19.90', '1970-01-01T00:00:00+00:00', 30_000_000]);
await holdfast.close();

// ---------------------------------------------------------------- what tsc must refuse, or still accept

export async function neverCalled(): Promise<void> {
  // @ts-expect-error: a count is a number
  await java.add('tea', '1.50', 'two');
  // @ts-expect-error: the price is missing
  await python.add('tea');
  // @ts-expect-error: there is no such stage
  await python.add('tea', '1.50', 1, 'done');
  // @ts-expect-error: an object is no decimal
  await java.add('tea', {});
  // @ts-expect-error: it is internal
  await java.hidden({ text: '' });
  // @ts-expect-error: the proxy with other terms has the same types
  await java.with({ idempotencyKey: 'once' }).count(1);
  // @ts-expect-error: an empty map arrives as a plain object
  ofJava.seats.get(7);
  // @ts-expect-error: the state has no such component
  await holdfast.until('java_echo', 1, (state) => state.total > 0);
  // @ts-expect-error: nor has one that is found
  for await (const { state } of holdfast.states('java_echo')) state.total.toFixed();
  // @ts-expect-error: nor one on a page
  (await holdfast.page('java_echo')).states.map(({ state }) => state.total);
  // @ts-expect-error: this sum was not asked for
  (await holdfast.totals('java_echo', { sum: 'count' })).sums.total.toString();
  // @ts-expect-error: nor one that is followed
  for await (const { state } of holdfast.follow('python_echo', 1)) state?.count.toFixed();
  // @ts-expect-error: nor one that is mended
  await holdfast.mend('java_echo', 1, (state) => ({ count: state.total }));

  await holdfast.actor('unknown', 1).anything();
  await holdfast.actor<{ own(): Promise<number> }>('java_echo', 1).own();
  (await holdfast.state<any>('java_echo', 1)).state.anything();
}
