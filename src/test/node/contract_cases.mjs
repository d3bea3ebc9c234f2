// Runs the cases of clients/contract through the Node client: contract_cases.mjs HOST:PORT KEY_HEX all|lossy SECONDS
// Prints what failed, then 'DONE' with the number of runs. 'lossy' leaves out the cases that need their connection.
import { readFileSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { connect, createServer } from 'node:net';
import { Pattern } from './contract_pattern.mjs';

const require = createRequire(import.meta.url);
const { openSession } = require('../../../clients/node/lib/holdfast.js');
const { decode, encode } = require('../../../clients/node/lib/values.js');

const PATIENCE_MS = 10_000;
const AT_A_TIME = 16;
const DIRECTORY = new URL('../../../clients/contract/', import.meta.url);

const [address, key, extent, seconds] = process.argv.slice(2);
let runs = 0;

async function within(promise, otherwise) {
  let timer;
  const late = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`${otherwise} within ${PATIENCE_MS} ms`)), PATIENCE_MS);
  });
  try {
    return await Promise.race([promise, late]);
  } finally {
    clearTimeout(timer);
  }
}

/** Leads one client to the host, until it fails. */
class Relay {
  #sockets = [];
  #server = createServer((near) => {
    const [host, port] = address.split(':');
    const far = connect(Number(port), host);
    this.#sockets.push(near, far);
    near.on('data', (bytes) => far.write(bytes)).on('close', () => far.destroy()).on('error', () => {});
    far.on('data', (bytes) => this.deaf || near.write(bytes)).on('close', () => near.destroy()).on('error', () => {});
  });

  deaf = false;

  async open() {
    await new Promise((listens) => { this.#server.listen(0, '127.0.0.1', listens); });
    return `127.0.0.1:${this.#server.address().port}`;
  }

  lose() {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }
}

/** One run of one case, step by step. */
class CaseRun {
  #case;
  #number = ++runs;
  #sessions = new Map();
  #relays = new Map(); // of the clients that are lost
  #started = new Map();
  #saved = new Map();
  #pattern = new Pattern((tag, name) => this.#standIn(tag, name));

  constructor(file, each) {
    this.#case = { type: file, objects: {}, ...each, file };
    for (const { lose } of each.steps) if (lose) this.#relays.set(lose, new Relay());
  }

  async run() {
    const { file, name, type, options, objects, steps } = this.#case;
    let step = 'making the objects';
    try {
      if (type !== 'host') await this.#make('it', { type, options });
      for (const [alias, object] of Object.entries(objects)) await this.#make(alias, object);
      for (step of steps) await this.#step(step);
    } catch (error) {
      throw new Error(`${file}: ${name}, ${JSON.stringify(step)}: ${error.stack}`);
    } finally {
      await Promise.all([...this.#sessions.values()].map(async (session) => (await session).close()));
    }
  }

  async #make(alias, { type, options = {} }) {
    await (await this.#send('me', '', 'create', [type, this.#name(alias), options])).answer;
  }

  async #step(step) {
    if (step.call) {
      await this.#call(step);
    } else if (step.await) {
      await this.#require(step, this.#started.get(step.await));
    } else if (step.waiting) {
      for (const call of [step.waiting].flat()) await this.#requireWaiting(call);
    } else if ('parked' in step) {
      await this.#until({ result: { $has: { waiting: step.parked } } },
        () => this.#send('me', this.#name(step.on ?? 'it'), 'describe', []));
    } else if (step.cancel) {
      const { call, session } = this.#started.get(step.cancel);
      session.cancel(call);
    } else if (step.deafen) {
      this.#relays.get(step.deafen).deaf = true;
    } else if (step.lose) {
      this.#relays.get(step.lose).lose();
    } else {
      await (await this.#session(step.close)).close();
    }
  }

  async #call(step) {
    const on = step.on ?? (this.#case.type === 'host' ? 'host' : 'it');
    const terms = { timeout: step.timeout };
    if (step.incarnation !== undefined) terms.incarnation = this.#pattern.value(step.incarnation);
    if (step.guard) terms.guard = this.#pattern.value(step.guard);
    const send = () => this.#send(step.by ?? 'me', this.#name(on), step.call, step.args ?? [], terms);
    if (step.start) this.#started.set(step.start, await send());
    else if (step.until) await this.#until(step, send);
    else await this.#require(step, await send());
  }

  /** The values go through the client's own conversions. */
  async #send(by, name, op, args, terms = {}) {
    const [client, holder] = by.split(/\/(.*)/s);
    const session = await this.#session(client);
    const values = decode(this.#pattern.value(args));
    const call = { name, op, args: Pattern.withFloats(encode(values)), holder, holds: true, ...terms };
    const sent = { session, call, settled: false };
    sent.answer = session.call(call).then((result) => ({ result: JSON.parse(encode(result)) }), (error) => ({ error }))
      .finally(() => { sent.settled = true; });
    return sent;
  }

  #session(name) {
    if (!this.#sessions.has(name)) this.#sessions.set(name, this.#open(this.#relays.get(name)));
    return this.#sessions.get(name);
  }

  async #open(relay) {
    return openSession(relay ? await relay.open() : address, { key: Buffer.from(key, 'hex') });
  }

  #name(alias) {
    if (typeof alias === 'object') return this.#pattern.value(alias);
    return alias === 'host' ? '' : `${this.#case.file}-${process.pid}-${this.#number}-${alias}`;
  }

  #standIn(tag, name) {
    if (tag === '$var') return this.#saved.get(name);
    return tag === '$name' ? this.#name(name) : this.#started.get(name).call.number;
  }

  /** Answers of one client come in the order of the turns: one that was given before this question has come by now. */
  async #requireWaiting(name) {
    const { call, session, answer } = this.#started.get(name);
    await within(session.call({ name: call.name, op: 'describe', args: '[]' }).catch(() => {}), 'no answer');
    const started = this.#started.get(name);
    if (started.settled) throw new Error(`'${name}' should still wait, but gave ${show(await answer)}`);
  }

  async #until(step, send) {
    const end = performance.now() + PATIENCE_MS;
    let last;
    do {
      last = await within((await send()).answer, 'no answer');
      if (this.#isExpected(step, last)) {
        this.#save(step, last);
        return;
      }
    } while (performance.now() < end);
    throw new Error(`not so within ${PATIENCE_MS} ms; the last answer was ${show(last)}`);
  }

  async #require(step, sent) {
    const outcome = await within(sent.answer, 'no answer');
    if (!this.#isExpected(step, outcome)) throw new Error(`the answer was ${show(outcome)}`);
    this.#save(step, outcome);
  }

  #isExpected(step, { result, error }) {
    if (!step.error) return !error && (!('result' in step) || this.#pattern.matches(step.result, result));
    if (!error) return false;
    const wanted = typeof step.error === 'string' ? { code: step.error } : step.error;
    return error.code === wanted.code
      && (wanted.message === undefined || error.message === wanted.message)
      && [wanted.says ?? []].flat().every((part) => error.message.includes(part))
      && (wanted.type === undefined || error.type === wanted.type)
      && (wanted.arguments === undefined
        || this.#pattern.matches(wanted.arguments, JSON.parse(encode(error.arguments))));
  }

  #save({ save = {} }, { result }) {
    for (const [variable, path] of Object.entries(save)) {
      this.#saved.set(variable, path.reduce((whole, part) => (whole.$tuple ?? whole)[part], result));
    }
  }
}

function show({ result, error }) {
  return error ? `the error ${error}` : JSON.stringify(result);
}

const cases = readdirSync(DIRECTORY).filter((file) => file.endsWith('.json'))
  .flatMap((file) => Pattern.parse(readFileSync(new URL(file, DIRECTORY), 'utf8')).cases
    .map((each) => ({ file: file.slice(0, -5), each })))
  .filter(({ each }) => extent === 'all'
    || !(each.lossless || each.steps.some((step) => 'timeout' in step || 'lose' in step)));
const failures = [];
const end = performance.now() + 1_000 * seconds;
do {
  const rest = [...cases];
  await Promise.all(Array.from({ length: AT_A_TIME }, async () => {
    for (let next = rest.pop(); next; next = rest.pop()) {
      await new CaseRun(next.file, next.each).run().catch((error) => failures.push(error.message));
    }
  }));
} while (performance.now() < end && failures.length === 0);
for (const failure of failures) console.log(`FAILED ${failure}`);
console.log(`DONE ${runs}`);
