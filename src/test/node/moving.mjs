// Two clients whose host gets into trouble: moving.mjs KEY HOSTS LOCK
// One holds the lock and is idle. The other makes a call at the first line of input. The second line releases the lock.
import { once } from 'node:events';
import { connect } from '../../../clients/node/index.js';

const [key, hosts, name] = process.argv.slice(2);
const [idle, active] = await Promise.all([connect(hosts, { key }), connect(hosts, { key })]);
const lock = idle.lock(name);
const calls = active.counter(`calls-of-${name}`);
await lock.acquire();
await calls.add(1);
console.log('ready');
await once(process.stdin, 'data');
console.log('answered', await calls.add(1));
await once(process.stdin, 'data');
await lock.release();
await Promise.all([idle.close(), active.close()]);
console.log('released');
