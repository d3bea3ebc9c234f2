'use strict';
const { setTimeout: delay } = require('node:timers/promises');
const { inspect } = require('node:util');
const { Attachment } = require('./attachment.js');
const { backoffMs } = require('./backoff.js');
const { Holdfast, openSession } = require('./holdfast.js');
const { Hosted, given } = require('./hosted.js');
const { Reference } = require('./values.js');

const POOL = new Reference('workers', 'pool', 0);
const MOST_METHODS = 256; // that run at the same time, each on another object
const SHORTEST_PAUSE_MS = 100;
const LONGEST_PAUSE_MS = 5_000;

/**
 * Attaches to a host and runs the calls of its clients.
 *
 *     const worker = new Worker();
 *     worker.host(Thermometer);
 *     worker.offer(square);
 *     await worker.attach('127.0.0.1:7870', { key });
 *
 * Functions and methods may be async. An object runs one method at a time. Arguments by name arrive as one object,
 * after the others. When the connection breaks, the objects are gone, and the worker attaches again by itself.
 */
class Worker {
  #name;
  #parallel;
  #functions = new Map();
  #classes = new Map();
  #open; // opens a session; undefined until attach() is called
  #stay; // while it is attached
  #closing = new AbortController();
  #closed; // completes when it has left for good

  /**
   * @param {{name?: string, parallel?: number}} options `name` is what others see; `parallel` is how many functions may
   *     run at the same time, 1 by default: more are useful when they are async
   */
  constructor({ name = `node-${process.pid}`, parallel = 1 } = {}) {
    if (!Number.isInteger(parallel) || parallel < 1 || parallel > 1_000) {
      throw new TypeError(`'parallel' is 1 to 1000, not ${inspect(parallel)}`);
    }
    this.#name = name;
    this.#parallel = parallel;
  }

  /** Offers a class: clients make objects of it, which live here. Names that begin with _ stay private. */
  host(type, name = type.name) {
    this.#add(this.#classes, name, type);
    return this;
  }

  /** Offers a function by its name. */
  offer(code, name = code.name) {
    this.#add(this.#functions, name, code);
    return this;
  }

  #add(offers, name, code) {
    if (typeof code !== 'function' || !name) throw new TypeError('offer a class or function that has a name');
    if (this.#open) throw new Error('this worker is attached already; offer everything before');
    offers.set(name, code);
  }

  /** Attaches to a host, as connect() does. Rejects if that fails; later it attaches again as often as it has to. */
  async attach(address, options) {
    if (this.#open) throw new Error('this worker is attached already');
    this.#open = () => openSession(address, { ...options, lease: 0 }); // whoever calls it hears at once when it is lost
    try {
      this.#stay = await this.#begin();
    } catch (refused) {
      this.#open = undefined;
      throw refused;
    }
    this.#closed = this.#remain();
  }

  /** Takes no more calls, finishes those that run, and leaves the host. */
  async close() {
    this.#closing.abort();
    await this.#stay?.finish();
    await this.#closed;
  }

  async #begin() {
    const session = await this.#open();
    const holdfast = new Holdfast(session);
    const pool = holdfast.at(POOL);
    const functions = new Attachment(pool, this.#parallel, (task) => this.#callFunction(task));
    const hosted = new Hosted(this.#classes);
    const objects = new Attachment(pool, MOST_METHODS, (task) => hosted.run(task), (news) => hosted.hear(news));
    let end;
    const ended = new Promise((resolve) => {
      end = resolve;
    });
    try {
      await holdfast.host.find(POOL.name).catch((refused) => {
        if (refused.code !== 'NoSuchObject') throw refused;
        return holdfast.host.create(POOL.type, POOL.name); // a host inside another program has none until it is used
      });
      if (this.#functions.size > 0) await functions.attach(this.#name, [...this.#functions.keys()], {}, end);
      if (this.#classes.size > 0) await objects.attach(this.#name, [], hosted.described(), end);
    } catch (refused) {
      await session.close();
      throw refused;
    }
    return {
      ended: ended.then(() => session.close()),
      async finish() {
        await Promise.all([functions.finish(), objects.finish()]);
        end();
        await this.ended;
      },
    };
  }

  /** Attaches again whenever it has lost the host. */
  async #remain() {
    const { signal } = this.#closing;
    let failures = 0;
    await this.#stay.ended;
    while (!signal.aborted) {
      try {
        await delay(backoffMs(SHORTEST_PAUSE_MS, LONGEST_PAUSE_MS, failures), undefined, { signal });
        this.#stay = await this.#begin();
        failures = 0;
        if (signal.aborted) await this.#stay.finish();
        await this.#stay.ended;
      } catch {
        failures++; // the host is away
      }
    }
  }

  async #callFunction({ id, function: name, args, named }) {
    return { id, result: await this.#functions.get(name)(...given(args, named)) };
  }
}

module.exports = { Worker };
