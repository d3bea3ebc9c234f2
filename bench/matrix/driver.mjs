// Drives the Node client for matrix.py: driver.mjs INPUTS PORTS. Its floor is a line of JSON over a socket.
import { deepStrictEqual } from 'node:assert';
import { readFileSync } from 'node:fs';
import { createConnection } from 'node:net';
import { createInterface } from 'node:readline';
import { connect } from '../../clients/node/index.js';

const withBytes = (value) =>
  value?.attachment ? { ...value, attachment: Buffer.from(value.attachment, 'base64') } : value;
const withBase64 = (value) => value?.attachment ? { ...value, attachment: value.attachment.toString('base64') } : value;
const at = (items, step) => items[step % items.length];

const inputs = JSON.parse(readFileSync(process.argv[2], 'utf8'));
inputs.large.values = inputs.large.values.map(withBytes);
const ports = JSON.parse(process.argv[3]);
const client = await connect(`127.0.0.1:${ports.bridge}`, { key: process.env.HOLDFAST_AUTHKEY });

let answered;
let hear;
/** Gives the event that the call causes, once the call has been answered too. */
async function eventAfter(call) {
  const heard = new Promise((resolve) => (hear = resolve));
  await call();
  return heard;
}

const socket = createConnection({ host: '127.0.0.1', port: ports.lines, noDelay: true }).setEncoding('utf8');
let rest = '';
socket.on('data', (text) => {
  const lines = text.split('\n');
  lines[0] = rest + lines[0];
  rest = lines.pop();
  for (const message of lines.map((line) => JSON.parse(line))) {
    if ('event' in message) hear(withBytes(message.event));
    else answered(withBytes(message.result));
  }
});
const ask = (op, key, value) => new Promise((resolve) => {
  answered = resolve;
  socket.write(`${JSON.stringify({ op, key, value: withBase64(value) })}\n`);
});

/** Both sides of each feature. A side takes the number of a step, and gives what is to be checked. */
async function sides(feature, { kind, values, keys, locks, pages }) {
  const [value, key] = [(step) => at(values, step), (step) => at(keys, step)];
  const keep = (step) => ask('keep', key(step), value(step));
  switch (feature) {
    case 'plain':
    case 'durable': {
      const object = await client.find(`${feature}-${kind}`);
      return [(step) => object[kind](value(step)), feature === 'plain' ? (step) => ask('echo', '', value(step)) : keep];
    }
    case 'key':
    case 'actor': {
      const actors = keys.map((each) => client.actor(feature === 'key' ? 'box' : 'shelf', each));
      return [(step) => at(actors, step)[kind](value(step)), keep];
    }
    case 'transaction': {
      const boxes = keys.map((each) => client.actor('box', `from-${each}`));
      return [(step) => at(boxes, step)[`pass_${kind}`](key(step), value(step)),
        (step) => ask('pass', key(step), value(step))];
    }
    case 'dict': {
      const stock = client.dict('stock');
      return [(step) => stock.set(key(step), value(step)).then(() => stock.get(key(step))),
        (step) => ask('set', key(step), value(step)).then(() => ask('get', key(step)))];
    }
    case 'queue': {
      const jobs = client.queue('jobs');
      return [(step) => jobs.put(value(step)).then(() => jobs.get()),
        (step) => ask('put', '', value(step)).then(() => ask('take', ''))];
    }
    case 'lock': {
      const proxies = locks.map((name) => client.lock(name));
      return [(step) => at(proxies, step).acquire().finally(() => at(proxies, step).release()),
        (step) => ask('acquire', at(locks, step)).finally(() => ask('release', at(locks, step)))];
    }
    case 'events': {
      const bell = await client.find('bell-node');
      await bell[`on_${kind}`]((event) => hear(event));
      return [(step) => eventAfter(() => bell[`ring_${kind}`](value(step))),
        (step) => eventAfter(() => ask('ring', 'node', value(step)))];
    }
    case 'search': {
      const [customer, limit] = [(step) => at(pages, step)[0].customer, pages[0].length];
      return [(step) => client.page('basket', { where: { customer: customer(step) }, orderBy: '-placed', limit })
        .then(({ states }) => states.map(({ state }) => state)), (step) => ask('search', customer(step), limit)];
    }
    case 'pool': {
      const pool = client.pool('threads');
      return [(step) => pool.call(kind, [value(step)]), (step) => ask('apply', '', value(step))];
    }
  }
  throw new Error(`no feature is called ${feature}`);
}

const cells = new Map();
for await (const line of createInterface({ input: process.stdin })) {
  const [feature, , size, side, seconds] = line.split(' ');
  if (!cells.has(feature + size)) {
    const [ours, theirs] = await sides(feature, inputs[size]);
    cells.set(feature + size, { ours: { run: ours, number: 0 }, theirs: { run: theirs, number: 0 } });
  }
  const cell = cells.get(feature + size)[side];
  const expected = { lock: [true], search: inputs[size].pages }[feature] ?? inputs[size].values;
  const [first, end] = [cell.number, performance.now() + seconds * 1_000];
  let ms = 0;
  do {
    const start = performance.now();
    const answer = await cell.run(cell.number);
    ms += performance.now() - start;
    deepStrictEqual(answer, at(expected, cell.number++));
  } while (performance.now() < end);
  console.log(JSON.stringify({ steps: cell.number - first, seconds: ms / 1_000 }));
}
process.exit();
