'use strict';
const { inspect } = require('node:util');
const { HoldfastError, errors } = require('./errors.js');
const { isTransient, pause } = require('./listeners.js');
const { asKey } = require('./opaque.js');
const { Outgoing, standInFor } = require('./outgoing.js');
const { Reference, encode, hasCode } = require('./values.js');

/** The deadline of a call, counted from the end of its own wait. */
const DEFAULT_TIMEOUT_MS = 30_000;
const LONGEST_TIMER_MS = 2 ** 31 - 1;
const MOST_FACTS = 1_024;
const WATCH_MS = 20_000;

/** Makes a call of an operation: (operation, arguments) => promise. Proxies of batches have their own. */
const CALL = Symbol('call');

/** Gives the proxy for a batch: (call) => the same object, with that function as its CALL. */
const RECORDER = Symbol('recorder');

/** What a proxy means. */
const TARGET = Symbol('target');

/** The terms of a proxy's calls, as with() has set them. */
const TERMS = Symbol('terms');

/** The session of a proxy. */
const SESSION = Symbol('session');

/** The signal of a hold, for the client itself: a program that reads `signal` asks to hear of a loss. */
const SIGNAL = Symbol('signal');

/** Runs a `using` block of a proxy: (isRead, run) => promise. */
const BLOCK = Symbol('block');

/** The generator behind watch() and a dict's listen(). */
const WATCH = Symbol('watch');

/** An operation as proxies call it. `parameters` are the names of its parameters, undefined if they are not known. */
class Operation {
  constructor(name, parameters, overload) {
    this.name = name;
    this.parameters = parameters;
    this.overload = overload;
    this.wait = parameters?.indexOf('wait') ?? -1;
    this.planned = parameters?.indexOf('call') ?? -1;
    this.holds = /^(acquire|lease)/.test(name);
    this.releases = /^release/.test(name);
  }

  /** The JSON of the arguments: by position, or by name if one before others is left out. */
  encode(given) {
    let { length } = given;
    while (length > 0 && given[length - 1] === undefined) length--;
    const values = given.slice(0, length);
    if (!this.parameters || !values.includes(undefined)) return `[${values.map((value) => encode(value)).join()}]`;
    const named = values.map((value, i) => (value === undefined ? [] : `"${this.parameters[i]}":${encode(value)}`));
    return `{${named.flat().join()}}`;
  }

  timeout(given) {
    if (this.wait < 0) return DEFAULT_TIMEOUT_MS;
    const wait = given[this.wait];
    return wait === undefined || wait === null ? undefined : DEFAULT_TIMEOUT_MS + Number(wait);
  }

  /** Whether it may wait in the object. */
  waits(given) {
    return this.wait >= 0 && given[this.wait] !== 0;
  }
}

const COMMON = Object.fromEntries(Object.entries({
  describe: [], drop: [], expire_after: ['ttl_ms', 'idle'], never_expire: [], batch: ['calls'],
  facts: ['from', 'most', 'wait', 'by_key'],
}).map(([name, parameters]) => [name, new Operation(name, parameters)]));

/**
 * The object that a proxy means. Calls wait here until it is found or made; a later one never overtakes another.
 *
 * A target by name means the name: when its object is gone, renew() has the next one found or made. Any other means one
 * object for ever.
 */
class Target {
  #search;
  #name;
  #waiting;
  #held; // a promise that calls wait for

  /** Of a schedule: the objects that its client has yet to make. */
  unmade;

  /**
   * @param {() => Promise<Reference>} search runs again after it failed
   * @param {{reference?: Reference, isByName?: boolean, name?: string}} known
   */
  constructor(search, { reference, isByName = false, name } = {}) {
    this.#search = search;
    this.#name = name ?? reference?.name;
    this.reference = reference;
    this.isByName = isByName;
  }

  /** Undefined for an object without a name that is not made yet. */
  get name() {
    return this.reference?.name ?? this.#name;
  }

  /** A target that means the present object alone. */
  pinned() {
    const search = () => new Promise((resolve, reject) => this.use(resolve, reject));
    return Object.assign(new Target(search, { reference: this.reference, name: this.name }), { unmade: this.unmade });
  }

  /** If the operation plans a job whose object is not made yet, makes that before this call and all later ones. */
  prepare(operation, given) {
    const making = this.unmade?.make(given[operation.planned]?.object);
    if (!making) return;
    const held = Promise.all([this.#held, making]);
    this.#held = held;
    held.then(() => {
      if (this.#held === held) this.#held = undefined;
    });
  }

  /** The reference, if a call can be sent to it at once. */
  get ready() {
    return this.#held ? undefined : this.reference;
  }

  /** @param {number} order the number of a call that was sent before, so that it keeps its place */
  use(send, fail, order = Infinity) {
    if (this.#held) this.#held.then(() => this.#use(send, fail, order));
    else this.#use(send, fail, order);
  }

  #use(send, fail, order) {
    if (this.reference) {
      send(this.reference);
    } else if (this.#waiting) {
      const after = this.#waiting.findLastIndex((each) => each.order <= order);
      this.#waiting.splice(after + 1, 0, { send, fail, order });
    } else {
      this.#waiting = [{ send, fail, order }];
      this.#search().then((found) => {
        this.reference = found;
        this.#settle((each) => each.send(found));
      }, (error) => this.#settle((each) => each.fail(error)));
    }
  }

  /** That object is gone. */
  renew(gone) {
    if (this.reference === gone) this.reference = undefined;
  }

  #settle(tell) {
    const waiting = this.#waiting;
    this.#waiting = undefined;
    waiting.forEach(tell);
  }
}

/** The calls that a signal cancels. It has one listener, however many there are. */
const abortable = new WeakMap();

function onAbort(signal, cancel) {
  let cancels = abortable.get(signal);
  if (!cancels) {
    cancels = new Set();
    abortable.set(signal, cancels);
    signal.addEventListener('abort', () => cancels.forEach((each) => each()), { once: true });
  }
  cancels.add(cancel);
  return () => cancels.delete(cancel);
}

/** @param {string | undefined} args the JSON of the arguments, if the caller has it */
function outgoingOf(target, operation, given, args) {
  const outgoing = new Outgoing();
  const takesListeners = !operation.parameters; // not built in
  const orStandIn = (value, position) => (
    !(value instanceof SharedObject) && hasCode(value) ? outgoing.candidate(value, position) : value);
  outgoing.text = args ?? outgoing.collect(() => operation.encode(takesListeners ? given.map(orStandIn) : given));
  return outgoing;
}

/** What the calls of a proxy have in common: all but the object. */
class Caller {
  #session;
  #terms;
  #holders;

  /** @param {Holders | undefined} holders undefined for objects that nobody can hold */
  constructor(session, holders, terms = {}) {
    this.#session = session;
    this.#holders = holders;
    this.#terms = terms;
  }

  with(terms) {
    if (terms.timeout !== undefined && !(Number.isFinite(terms.timeout) && terms.timeout >= 0)) {
      throw new TypeError(`'timeout' is a number of milliseconds, not ${inspect(terms.timeout)}`);
    }
    if ('idempotencyKey' in terms && typeof terms.idempotencyKey !== 'string') { // A missing id must not go unnoticed.
      throw new TypeError(`'idempotencyKey' is a string, not ${inspect(terms.idempotencyKey)}`);
    }
    return new Caller(this.#session, this.#holders, { ...this.#terms, ...terms });
  }

  get terms() {
    return this.#terms;
  }

  get session() {
    return this.#session;
  }

  inBlock(isRead, run) {
    return this.#holders.inBlock(isRead, run);
  }

  async call(target, operation, given, args) {
    const outgoing = args instanceof Outgoing ? args : outgoingOf(target, operation, given, args);
    const madeMs = performance.now();
    const { signal, guard, idempotencyKey, timeout = operation.timeout(given) } = this.#terms;
    signal?.throwIfAborted();
    const loss = guard?.[SIGNAL] ?? guard?.signal;
    if (loss?.aborted) throw loss.reason;
    target.prepare(operation, given);
    const waits = operation.waits(given);
    const trace = this.#session.traceFields();
    const holder = this.#holders?.of(operation);
    const turn = this.#session.batches.turnAt(target);
    if (turn) {
      const late = () => turn.reject(new errors.Timeout(`the deadline of ${operation.name} passed before it could be `
        + 'sent: the host has not answered an earlier batch'));
      const timer = timeout <= LONGEST_TIMER_MS && !operation.releases ? setTimeout(late, timeout) : undefined;
      const unwatch = signal && onAbort(signal, () => turn.reject(signal.reason));
      try {
        await turn.promise;
      } finally {
        clearTimeout(timer);
        unwatch?.();
      }
      signal?.throwIfAborted();
    }
    let call;
    const forget = signal && onAbort(signal, () => {
      if (call.name === undefined) call.reject(signal.reason); // its object is still being found
      else if (call.giveUp) call.giveUp(signal.reason); // it is in the outbox
      else this.#session.cancel(call);
    });
    const hold = holder?.hold;
    try {
      for (let gone; ;) {
        call = {
          op: operation.name, args: outgoing.text, tail: outgoing.tail, timeout, trace, holds: operation.holds,
          holder: holder?.name, guard: guard && { lock: guard.lock, token: guard.token }, idempotencyKey,
          persists: hold !== undefined && operation.releases, overload: operation.overload,
        };
        if ((gone || turn) && timeout !== undefined) {
          call.timeout = Math.max(0, timeout - (performance.now() - madeMs));
        }
        try {
          const answer = this.#send(target, call, outgoing, gone);
          const result = await (hold && operation.name === 'lost'
            ? hold.lost(given[0], answer, this.#terms.asked) : answer);
          hold?.learn(result, madeMs);
          return result;
        } catch (error) {
          const isGone = error instanceof errors.ObjectGone
            || (error instanceof errors.NoSuchObject && this.#terms.hasIncarnations); // of a batch's objects
          if (!(isGone && call.at) || error === gone?.error) throw error;
          if (target.isByName) target.renew(call.at);
          const hasWaited = waits && !error.late;
          if (call.repeatedMs !== undefined && !hasWaited && operation !== COMMON.facts) {
            throw new errors.Unknown(
              `${call.op} may have run: its answer was lost, and now its object is gone: ${error.message}`);
          }
          if (!target.isByName || hasWaited || operation === COMMON.facts) throw error;
          gone = { error, call };
        }
      }
    } catch (error) {
      if (signal?.aborted && error.code === 'Cancelled') throw signal.reason;
      if (error instanceof HoldfastError) Error.captureStackTrace(error, this.call); // shows who awaits the call
      throw error;
    } finally {
      forget?.();
    }
  }

  /** @param {{error: Error, call: object} | undefined} gone the same call at an object that is gone */
  #send(target, call, outgoing, gone) {
    const send = (at) => {
      if (at.incarnation === gone?.call.incarnation) return Promise.reject(gone.error); // it still has the name
      Object.assign(call, { at, name: at.name, incarnation: at.incarnation });
      return this.#session.outbox.send(call, outgoing);
    };
    if (target.ready) return send(target.ready);
    return new Promise((resolve, reject) => {
      call.reject = reject;
      target.use((found) => !this.#terms.signal?.aborted && resolve(send(found)), reject, gone?.call.number);
    });
  }
}

/** A proxy of a shared object. Subclasses have a method for each operation of their type. */
class SharedObject {
  #caller;
  #target;

  constructor(caller, target) {
    this.#caller = caller;
    this.#target = target;
  }

  /**
   * The same object and holder, with other terms for its calls: `timeout` in ms, `signal`, `guard` and
   * `idempotencyKey`. With `pinned` it means the present object alone, and not the next one of its name.
   */
  with({ pinned = false, ...terms }) {
    if (terms.idempotencyKey) terms.idempotencyKey = asKey(terms.idempotencyKey);
    return new this.constructor(this.#caller.with(terms), pinned ? this.#target.pinned() : this.#target);
  }

  /** Names this life of the object. It can be stored in other objects. */
  reference() {
    return new Promise((resolve, reject) => this.#target.use(resolve, reject));
  }

  /** A proxy inside a value stands for its reference. */
  toJSON() {
    const reference = this.#target.reference ?? standInFor(this.#target);
    if (!reference) throw new TypeError('this object was not used yet; pass await object.reference()');
    return reference;
  }

  get [TARGET]() {
    return this.#target;
  }

  get [TERMS]() {
    return this.#caller.terms;
  }

  get [SESSION]() {
    return this.#caller.session;
  }

  [CALL](operation, given, args) {
    return this.#caller.call(this.#target, operation, given, args);
  }

  [RECORDER](call) {
    return Object.create(this, { [CALL]: { value: call } });
  }

  [BLOCK](isRead, run) {
    return this.#caller.inBlock(isRead, run);
  }

  // ---------------------------------------------------------------- what every object can do

  describe() {
    return this[CALL](COMMON.describe, []);
  }

  drop() {
    return this[CALL](COMMON.drop, []);
  }

  expireAfter(ttlMs, idle) {
    return this[CALL](COMMON.expire_after, [ttlMs, idle]);
  }

  neverExpire() {
    return this[CALL](COMMON.never_expire, []);
  }

  /** Runs the calls that `record` makes on its argument as one: all of them take effect, or none. */
  async batch(record) {
    const calls = [];
    const outgoing = new Outgoing();
    let send;
    const sent = new Promise((resolve) => {
      send = resolve;
    });
    record(this[RECORDER]((operation, given) => {
      if (!send) throw new TypeError('the batch has been sent and takes no more calls');
      const args = outgoing.collect(() => operation.encode(given));
      const index = calls.push(`{"op":${encode(operation.name)},"args":${args}}`) - 1;
      this.#target.prepare(operation, given);
      const answer = sent.then((results) => results[index]);
      answer.catch(() => {}); // whoever awaits the batch hears of it
      return answer;
    }));
    outgoing.text = `[[${calls.join()}]]`;
    const results = this[CALL](COMMON.batch, [], outgoing);
    send(results);
    send = undefined;
    return results;
  }

  /**
   * The changes of the object from this one on: {number, fact, parts}. It begins with {number, state} if `from` is 0 or
   * no longer kept: the facts that lead to the state after that number. If the object was gone after an interruption,
   * it goes on at the next one of the name, with {number, state, incarnation}. So it does at an actor that was removed.
   */
  watch(from = 0) {
    return this[WATCH](from);
  }

  /** @param {true | undefined} byKey for a listener: once it has begun, it outlasts outages and oversized changes */
  async* [WATCH](from, byKey) {
    let failures; // in a row; undefined unless a listener has begun
    let isNext = false;
    let life; // of an actor: its reference has no incarnation, but the numbers of facts belong to one
    for (let next = from; ;) {
      let answer;
      try {
        answer = await this.#caller.call(life ?? this.#target, COMMON.facts, [next, MOST_FACTS, WATCH_MS, byKey]);
        if (byKey) failures = 0;
      } catch (error) {
        const isTooLarge = error instanceof errors.TooLarge && next !== 0;
        if (failures !== undefined && !this[SESSION].isClosing && (isTooLarge || isTransient(error))) {
          if (isTooLarge) next = 0;
          await pause(failures++);
          continue;
        }
        if (error instanceof errors.Unknown) continue; // the session was lost, and reading again does no harm
        const goesOn = life && !byKey ? error instanceof errors.ObjectGone : this.#target.isByName && error.late;
        if (!goesOn) throw error;
        life = undefined;
        next = 0;
        isNext = true;
        continue;
      }
      const at = this.#target.reference;
      if (at && (byKey || at.incarnation === 0)) {
        life ??= new Target(undefined, { reference: new Reference(at.name, at.type, answer.incarnation) });
      }
      if (answer.gap) yield isNext ? { ...answer.gap, incarnation: answer.incarnation } : answer.gap;
      isNext = false;
      yield* answer.facts;
      next = answer.next;
    }
  }
}

/** Whether two proxies or references mean the same object. */
function sameObject(one, other) {
  const [a, b] = [one, other].map((each) => (each instanceof SharedObject ? each.toJSON() : each));
  return a instanceof Reference && b instanceof Reference && a.name === b.name && a.incarnation === b.incarnation;
}

module.exports = {
  BLOCK, CALL, Caller, Operation, RECORDER, SESSION, SIGNAL, SharedObject, TARGET, TERMS, Target, WATCH, onAbort,
  sameObject,
};
