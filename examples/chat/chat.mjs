// A client of the chat: node chat.mjs ADDRESS ROOM NAME
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '../../clients/node/index.js';

const [address, topic, name] = process.argv.slice(2);
const holdfast = await connect(address, { keyFile: 'data/authkey' });
const open = async () => (await holdfast.find('lobby')).open(topic);
const show = (message) => console.log(message);

async function join() {
  try {
    const room = await open();
    await room.join(show);
    await room.say(`${name} has joined`);
  } catch (error) {
    if (!['Unavailable', 'Unknown', 'ObjectGone'].includes(error.code)) throw error;
    await sleep(1000).then(join); // the host is away again
  }
}

holdfast.onListenerNotice((notice) => notice.kind === 'ended' && join());
await join();
for await (const line of createInterface({ input: process.stdin })) await (await open()).say(`${name}: ${line}`);
await holdfast.close();
