// Calls the objects of OtherCallersTest.
import assert from 'node:assert/strict';
import process from 'node:process';
import { connect } from '../../../../clients/node/index.js';

const holdfast = await connect(process.argv[2], { key: 'key' });
const [list, text, bits, booking] = await Promise.all(
  ['list', 'text', 'bits', 'booking'].map((name) => holdfast.find(`node_${name}`)));

await list.add(0, 7);
assert.equal(await list.remove(1), 5);
assert.deepEqual(await list.stream(), [7, 1, 0]);
await assert.rejects(list.get(9), { type: 'java.lang.IndexOutOfBoundsException' });
await assert.rejects(list.sort(null), /sort\(java.util.Comparator\) is not shared/);
await Promise.all(['a', 1, 0.5, true].map((each) => text.append(each)));
assert.equal(await text.substring(0), 'a10.5true');
await bits.set(1, 3);
await bits.set(1, false);
assert.deepEqual(await bits.stream(), [2]);
assert.equal(await booking.cancel(2), 2);
assert.equal(await booking.describe(), '2 cancelled');
assert.equal((await booking.$describe()).type, 'plain_booking');
const books = await holdfast.find('node_books');
await assert.rejects(books.drop(), /'drop_'/);
await assert.rejects(books.with('title'), /no operation 'with'/);
assert.equal(await books.drop_(), 0);
const gateway = await holdfast.find('node_gateway');
const moved = await gateway.open().catch((error) => error);
assert.equal(moved.attributes.code, 301);
assert.deepEqual(moved.attributes.new_place, { site: 'b', ports: [80] });
await bits.drop();
await holdfast.close();
process.stdout.write('all answers fit\n');
