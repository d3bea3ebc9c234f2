// What a Node program takes, holds and gives up while the owner of a cluster is killed: owner-is-killed.mjs KEY HOSTS
// Prints "ready", reads a line when the owner is dead, and prints "done" if all is well.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from '../../../clients/node/index.js';

const [key, hosts] = process.argv.slice(2);
const options = { key, lease: 60_000, patience: 60_000 };
const [one, other] = await Promise.all([connect(hosts, options), connect(hosts, options)]);
const lock = one.lock('node-lock');
const jobs = one.queue('node-jobs');
const impatience = new AbortController();
await lock.acquire();
const givenUp = assert.rejects(jobs.with({ signal: impatience.signal }).get());
const waiting = jobs.get();
await jobs.size();

console.log('ready');
await once(process.stdin, 'data');
impatience.abort();
await lock.with({ timeout: 1 }).release().catch(() => {});
await givenUp;
await other.queue('node-jobs').put('item');
assert.equal(await waiting, 'item');
assert.equal(await other.lock('node-lock').acquire(), true);
await Promise.all([one.close(), other.close()]);
console.log('done');
