'use strict';
// Calls whose arguments need an answer of the host first: proxies that were not used yet, and what may be a listener.
const { randomUUID } = require('node:crypto');
const { errors } = require('./errors.js');
const { rootOf } = require('./listeners.js');
const { Tail } = require('./tail.js');
const { encodeTentatively, encode, withTail } = require('./values.js');

const LONGEST_TIMER_MS = 2 ** 31 - 1;
/** The calls that still wait when the client closes may need these for their arguments. */
const LOOK_UPS = new Set(['find', 'create']);

/** @type {Outgoing | undefined} the arguments that are being encoded */
let encoding;

/**
 * @param {any} target of a proxy whose object is not found yet
 * @returns {string | undefined} what takes the place of its reference for now; undefined outside a call's arguments
 */
function standInFor(target) {
  return encoding?.standIn(() => new Promise((resolve, reject) => target.use(resolve, reject)));
}

/** The arguments of one call. They are encoded at once, because the program may change them after the call. */
class Outgoing {
  #unfound; // by their stand-ins: functions that find references
  #candidates; // by their stand-ins: arguments that may be listeners
  text = '';
  tail = new Tail();

  /** Whether `text` can be sent as it is. */
  get isComplete() {
    return !this.#unfound && !this.#candidates;
  }

  /**
   * @template T
   * @param {() => T} encoder
   * @returns {T}
   */
  collect(encoder) {
    const outer = encoding;
    encoding = this;
    try {
      return withTail(this.tail, encoder);
    } finally {
      encoding = outer;
    }
  }

  /**
   * @param {() => Promise<object>} find
   * @returns {string}
   */
  standIn(find) {
    const standIn = randomUUID();
    (this.#unfound ??= new Map()).set(standIn, find);
    return standIn;
  }

  /**
   * @param {unknown} value
   * @param {number} position
   * @returns {string} its stand-in
   */
  candidate(value, position) {
    const standIn = randomUUID();
    (this.#candidates ??= new Map()).set(standIn, { value, position, asData: encodeTentatively(value) });
    return standIn;
  }

  /**
   * @param {import('./listeners.js').Listeners} listeners
   * @param {{at: any, op: string}} call
   * @param {object[]} passes gets the listeners that the call passes
   * @param {(question: Promise<void>) => Promise<boolean>} isAnswered false if the client cannot wait any longer
   * @returns {Promise<string>} the text without stand-ins
   */
  async complete(listeners, { at, op }, passes, isAnswered) {
    let { text } = this;
    const fill = (standIn, part) => {
      text = text.replace(`"${standIn}"`, () => part);
    };
    for (const [standIn, { value, position, asData }] of this.#candidates ?? []) {
      for (let mayAsk = true; mayAsk && !listeners.places(at, op);) mayAsk = await isAnswered(listeners.learn(at));
      const places = (listeners.places(at, op) ?? []).filter((place) => place.position === position);
      const pass = listeners.pass(at, value, places);
      if (pass) {
        passes.push(pass);
        await pass.opened;
      }
      try {
        fill(standIn, pass?.text ?? asData());
      } catch (error) {
        listeners.unlearn(at);
        if (error instanceof TypeError) error.message += whyNoListener(op, position, places);
        throw error;
      }
    }
    for (const [standIn, find] of this.#unfound ?? []) {
      if (text.includes(standIn)) fill(standIn, encode(await find())); // else it is a field of a listener
    }
    return text;
  }
}

/**
 * @param {string} op
 * @param {number} position
 * @param {{methods: string[]}[]} places
 * @returns {string}
 */
function whyNoListener(op, position, places) {
  return places.length > 0
    ? `. To be a listener, it needs one of the methods ${places.flatMap(({ methods }) => methods).join(', ')}`
    : `. ${op} takes no listener as argument ${position + 1}: listeners need a Java object with such a parameter`;
}

/** Sends the calls of one client. While one waits for its arguments, later calls of its object wait behind it. */
class Outbox {
  #session;
  #last = new Map(); // by the name of a root object: resolves when its latest waiting call has left
  #questions = new Set(); // each function ends the wait for an answer
  #isOverdue = false;

  /** @param {any} session */
  constructor(session) {
    this.#session = session;
  }

  /**
   * @param {any} call as Session takes it
   * @param {Outgoing} outgoing
   * @returns {Promise<unknown>} its result
   */
  send(call, outgoing) {
    if (this.#session.isClosing && !(call.name === '' && LOOK_UPS.has(call.op))) {
      return Promise.reject(new errors.Unavailable('this client is closed'));
    }
    const earlier = this.#last.size === 0 ? undefined : this.#last.get(rootOf(call.name));
    if (!earlier && outgoing.isComplete) return this.#session.call(call);
    return new Promise((resolve, reject) => {
      const root = rootOf(call.name);
      const left = this.#sendAfter(earlier, call, outgoing, resolve, reject);
      if (root === '') return; // the host's own operations find what this call waits for
      this.#last.set(root, left);
      left.then(() => this.#last.get(root) === left && this.#last.delete(root));
    });
  }

  get isEmpty() {
    return this.#last.size === 0;
  }

  /**
   * Resolves when the waiting calls have left. If an object does not say in time what it takes, its arguments are data.
   *
   * @param {number} longestMs
   */
  flush(longestMs) {
    return new Promise((resolve) => {
      const late = setTimeout(() => {
        this.#isOverdue = true;
        this.#questions.forEach((giveUp) => giveUp());
        setImmediate(resolve);
      }, longestMs);
      Promise.all(this.#last.values()).then(() => {
        clearTimeout(late);
        resolve();
      });
    });
  }

  #isAnswered = (question) => new Promise((resolve, reject) => {
    const giveUp = () => resolve(false);
    this.#questions.add(giveUp);
    question.then(() => resolve(true), reject).finally(() => this.#questions.delete(giveUp));
    if (this.#isOverdue) giveUp();
  });

  async #sendAfter(earlier, call, outgoing, resolve, reject) {
    const madeMs = performance.now();
    const passes = [];
    const passed = (wasSent) => passes.forEach((pass) => pass.passed(wasSent));
    let isGivenUp = false;
    call.giveUp = (why) => {
      isGivenUp = true;
      reject(why);
    };
    const late = () => call.giveUp(new errors.Timeout(`the deadline of ${call.op} passed before it could be sent`));
    const timer = call.timeout <= LONGEST_TIMER_MS ? setTimeout(late, call.timeout) : undefined;
    try {
      await earlier;
      if (!isGivenUp) call.args = await outgoing.complete(this.#session.listeners, call, passes, this.#isAnswered);
    } catch (error) {
      call.giveUp(error instanceof errors.Unknown
        ? new errors.Unavailable(`${call.op} did not run, so you can repeat it: ${error.message}`) : error);
    }
    clearTimeout(timer);
    call.giveUp = undefined;
    if (isGivenUp) {
      passed(false);
      return;
    }
    if (call.timeout !== undefined) call.timeout = Math.max(0, call.timeout - (performance.now() - madeMs));
    resolve(this.#session.call(call).finally(() => passed(true)));
  }
}

module.exports = { Outbox, Outgoing, standInFor };
