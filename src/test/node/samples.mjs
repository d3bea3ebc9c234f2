// Makes the calls that it reads, each as TYPE OPERATION JSON, or with the word sample: samples.mjs HOST:PORT KEY
import { createInterface } from 'node:readline';
import { HoldfastError, connect } from '../../../clients/node/index.js';

const SAMPLES = { moment: new Date('2026-12-01T10:00Z'), tags: new Set(['gift']), seats: new Map([[7, 'ann']]) };

const [at, key] = process.argv.slice(2);
const holdfast = await connect(at, { key });
for await (const line of createInterface({ input: process.stdin })) {
  const [, type, name, given] = line.match(/(\S+) (\S+) (.*)/);
  try {
    console.log(await holdfast.actor(type, 1)[name](given === 'sample' ? SAMPLES[name] : JSON.parse(given)));
  } catch (error) {
    if (!(error instanceof HoldfastError)) throw error;
    console.log('refused', error.code);
  }
}
await holdfast.close();
