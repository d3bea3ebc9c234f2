// How the dashboard shows the objects of users' classes: node dashboard_fields.mjs URL COOKIE
import assert from 'node:assert/strict';
import { dashboardModule } from './dashboard_module.mjs';

const send = globalThis.fetch;
globalThis.fetch = (address, options) =>
  send(process.argv[2] + address, { ...options, headers: { ...options.headers, Cookie: process.argv[3] } });

const { contentsReader } = await dashboardModule('object-pages.js');
const { compact, parse } = await dashboardModule('exact.js');
const { ownFields } = await dashboardModule('own-fields.js');
const { kindOf, lacksJournal, sizeOf, summariesOf, withRate } = await dashboardModule('summaries.js');
const { callOn, get } = await dashboardModule('host.js');

const { listeners_of: [{ client }] } = await callOn(await get('api/objects/yard'), '$describe');
const view = (state) => ownFields(state, (id) => (id === client ? 'bill\u202eing' : 'a stranger'));
const { rows } = await contentsReader(await get('api/objects/yard'), new Set(['facts']), Infinity, view)(0);
assert.deepEqual(Object.fromEntries(rows.map(({ label, value }) => [label, compact(value)])), {
  listeners: '[a listener of the client bill\\u202eing]',
  byNumber: '{"7":{"(class)":Crate,"kilos":2}}',
  byText: '{"@class":"not a class"}',
  heaviest: 'the same as byNumber.7',
  visits: '1',
});

const shown = (stored) => compact(ownFields(parse(JSON.stringify(stored))));
const proxy = (name, type) => ({ '@class': 'stored proxy', '@proxy': 'T', '@data': { $ref: { name, type } } });
assert.equal(shown({ a: proxy('', '$listener'), b: proxy('jobs', 'queue'), old: { '@now': 'a' } }),
  '{"a":a listener that has ended,"b":the object jobs}');
assert.equal(shown({ a: { '@data': { '@items': 1 } } }), '{"a":{"@items":1}}', 'a Value stays as it is');
assert.equal(shown({ a: { '@entries': [[proxy('c.1', '$function'), 1], [proxy('c.2', '$function'), 2]] } }),
  '{"a":[[a listener of the client c,1],[a listener of the client c,2]]}', 'keys that read alike lose no entry');

const summaries = await summariesOf(['yard', 'dict', 'set', 'keeper/', 'counter'], new Map());
const rowOf = (one) => [kindOf(one), lacksJournal(one), sizeOf(one).replace(/\d+ b/, 'b')];
assert.deepEqual([...summaries.values()].map(rowOf),
  [['durable', true, 'bytes'], ['in memory', false, '45 items'], ['in memory', false, '45 items'],
    ['actor', true, '250 keys'], ['in memory', false, '']]);
assert.deepEqual([1023, 1536, 5 << 20].map((bytes) => sizeOf({ bytes })), ['1 KiB', '1.5 KiB', '5 MiB']);

const count = (calls, atMs, node = 'a') => ({ calls, atMs, nodes: [node] });
assert.deepEqual([count(30, 2000), count(5, 2000), count(30, 2000, 'b')].map((now) => withRate(now, count(10, 0)).rate),
  [10, undefined, undefined]);
