// What the dashboard reads of the objects that DashboardObjectsTest makes: node dashboard_objects.mjs URL COOKIE
import assert from 'node:assert/strict';
import { dashboardModule } from './dashboard_module.mjs';

const requests = [];
const send = globalThis.fetch;
globalThis.fetch = (address, options) => {
  requests.push(address);
  return send(process.argv[2] + address, { ...options, headers: { ...options.headers, Cookie: process.argv[3] } });
};

const { CONTAINERS, contentsReader, objectsAfter } = await dashboardModule('object-pages.js');
const { readable } = await dashboardModule('exact.js');
const { mayCall } = await dashboardModule('words.js');
const { callOn, get, post } = await dashboardModule('host.js');

/** @returns {Promise<object[]>} the rows of all pages */
async function allRows(read, start) {
  const { rows, next } = await read(start);
  assert.ok(rows.length <= 20);
  return next === null ? rows : [...rows, ...await allRows(read, next)];
}

/** @returns {Promise<string[]>} what a user with these permissions sees of the object */
async function contents(name, isPermitted = () => true) {
  const object = await get(`api/objects/${name}`);
  object.operations.forEach((operation) => Object.assign(operation, { may: isPermitted(operation) }));
  const may = new Set(object.operations.filter(isPermitted).map((operation) => operation.name));
  requests.length = 0;
  const rows = await allRows(contentsReader(object, may), 0);
  for (const called of requests.map((address) => /(\w+)\?/.exec(address)[1])) {
    assert.ok(may.has(called) && object.operations.find((operation) => operation.name === called).reads, called);
  }
  return rows.map(({ label, value, problem }) => `${label} ${problem ?? readable(value)}`);
}

const numbers = Array.from({ length: 45 }, (_, n) => n);
const EXPECTED = { dict: numbers.map((n) => `"k${n}" ${n}.50`), namespace: numbers.map((n) => `k${n} ${n}.50`),
  value: ['value 0'], counter: ['value 0'] };
for (const type of CONTAINERS.keys()) {
  assert.deepEqual(await contents(type), EXPECTED[type] ?? numbers.map((n) => `${n} ${n}`), type);
}

assert.match(mayCall((await get('api/objects/counter')).operations),
  /^You may call all of its 4 operations, and \d+ operations that every object has$/);

await callOn(await get('api/objects/till'), 'add', ['19.90']);
assert.deepEqual(await contents('till'), ['total 19.90', 'is_empty() false']);
assert.deepEqual(await contents('till', () => false), []);
assert.deepEqual(await contents('numbers'), ['size() 3', '0 1', '1 5', '2 0']);
assert.deepEqual(await contents('sorted'), [...numbers.map((n) => `${n} ${n}.50`), 'size() 45']);

const { signatures } = (await get('api/objects/numbers')).operations.find(({ name }) => name === 'remove');
assert.deepEqual(signatures.map(({ types }) => types).sort(), ['Object', 'int']);
await post('api/objects/numbers/remove?overload=Object', [1]);
assert.equal(await callOn(await get('api/objects/numbers'), 'get', [0]), 5,
  'the item 1 is gone, not the item at that index');

requests.length = 0;
const names = (await allRows((after) => objectsAfter(after, []), '')).map(({ name }) => name);
assert.deepEqual(names.filter((name) => name !== 'workers'),
  [...CONTAINERS.keys(), 'till', 'numbers', 'sorted', 'keeper/', ...numbers.slice(0, 10).map((n) => `list/${n}`)]
    .sort());
assert.ok(requests.filter((address) => address.includes('after=keeper')).length === 1, 'one jump over the actors');
