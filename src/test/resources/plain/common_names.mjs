// Calls the parcels of CommonNamesTest.
import assert from 'node:assert/strict';
import process from 'node:process';
import { actorName, connect } from '../../../../clients/node/index.js';

const holdfast = await connect(process.argv[2], { key: 'key' });
for (const parcel of [holdfast.actor('parcel', 'node'), await holdfast.find(process.argv[3])]) {
  for (const name of ['drop', 'facts', 'never_expire', 'neverExpire', 'put_back', 'who']) {
    await assert.rejects(parcel[name](), /call the method of the class as/, name);
  }
  await assert.rejects(parcel.expireAfter(1), { name: 'BadArguments' });
  assert.deepEqual([await parcel.drop_(), await parcel.describe(), await parcel.cancel(1)],
    ['drop', 'describe', 'cancel']);
  assert.deepEqual((await parcel.ran()).filter((each) => each !== 'made'), ['drop', 'describe', 'cancel']);
  await parcel.$drop();
}
assert.deepEqual(await holdfast.actor('parcel', 'node').ran(), []);

for (const key of ["node d'arcy", 'node o%27hara']) {
  await holdfast.schedule('plans').after(key, 0, { object: actorName('parcel', key), op: 'note', args: [key] });
  while ((await holdfast.actor('parcel', key).ran()).length === 0);
}
await holdfast.close();
process.stdout.write('all answers fit\n');
