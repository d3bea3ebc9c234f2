// Raises bob at each line of input, through one proxy, and prints the answer: raising.mjs KEY HOSTS
import { createInterface } from 'node:readline';
import { connect } from '../../../clients/node/index.js';

const [key, hosts] = process.argv.slice(2);
const holdfast = await connect(hosts, { key });
const bob = await holdfast.find('bob');
for await (const by of createInterface({ input: process.stdin })) {
  console.log(await bob.raise_salary(by));
}
await holdfast.close();
