// A client of the chat: node chat.mjs ADDRESS ROOM NAME
import { createInterface } from 'node:readline';
import { connect } from '../../clients/node/index.js';

const [address, topic, name] = process.argv.slice(2);
const holdfast = await connect(address, { keyFile: 'data/authkey' });
const room = await (await holdfast.find('lobby')).open(topic);
await room.join((message) => console.log(message));
await room.say(`${name} has joined`);
for await (const line of createInterface({ input: process.stdin })) await room.say(`${name}: ${line}`);
await holdfast.close();
