// Reads containers of about 100 KB from a host whose frames have 32 KiB. Run by LargeObjectsIT.
import assert from 'node:assert/strict';
import { connect, errors } from '../../../clients/node/index.js';

const holdfast = await connect(process.argv[2], { key: process.argv[3] });
const [dict, list, set] = [holdfast.dict('dict'), holdfast.list('list'), holdfast.set('set')];
const keys = Array.from({ length: 100 }, (_, i) => i + 'x'.repeat(1_000));
const entries = keys.map((key) => [key, `${key}!`]);
await Promise.all(entries.flatMap(([key, value]) => [dict.set(key, value), list.append(key), set.add(key)]));

assert.deepEqual(await dict.keys(), keys);
assert.deepEqual((await dict.reversed()).reverse(), keys);
assert.deepEqual(await dict.values(), entries.map(([, value]) => value));
assert.deepEqual((await dict.items()).map((entry) => [...entry]), entries);
assert.deepEqual(await dict.copy(), Object.fromEntries(entries));
await dict.set(1, 2);
assert.deepEqual(await dict.copy(), new Map([...entries, [1, 2]]));
assert.deepEqual(await list.copy(), keys);
assert.deepEqual(await set.members(), keys);
assert.deepEqual(await set.copy(), new Set(keys));
await assert.rejects(dict.batch((together) => together.keys()), errors.TooLarge);
await holdfast.close();
console.log('DONE');
