'use strict';
const { readFile } = require('node:fs/promises');
const net = require('node:net');
const { inspect } = require('node:util');
const { actorName } = require('./actor-names.js');
const { Holders } = require('./blocks.js');
const { errors } = require('./errors.js');
const { asKey } = require('./opaque.js');
const { refuseRemovedSwitches } = require('./removed-switches.js');
const { Session } = require('./session.js');
const { Caller, SharedObject, TARGET, Target } = require('./shared-object.js');
const { States } = require('./states.js');
const { HostedObject, PROXIES, camel } = require('./types.js');
const { TYPES } = require('./generated.js');
const { OpenBatches } = require('./open-batches.js');
const { together } = require('./together.js');
const { Unmade } = require('./unmade.js');
const { Reference } = require('./values.js');

const DEFAULT_PORT = 7870;
const DEFAULT_LEASE_MS = 10_000;
const DEFAULT_PATIENCE_MS = 30_000;
const LONGEST_MS = 2 ** 31 - 1;

/** Reads 'host:port'; an IPv6 address is in brackets. */
function placeOf(address) {
  const parts = /^(?:\[([^\]]+)\]|([^:/[\]\s]+))(?::(\d{1,5}))?$/.exec(address);
  const port = parts?.[3] === undefined ? DEFAULT_PORT : Number(parts[3]);
  if (!parts || port < 1 || port > 65_535 || (parts[1] && !net.isIPv6(parts[1]))) {
    throw new TypeError(`'${address}' is not the address of a host; give 'host:port', as in 'localhost:7870'`);
  }
  return { host: parts[1] ?? parts[2], port };
}

function milliseconds(name, value) {
  if (Number.isInteger(value) && value >= 0 && value <= LONGEST_MS) return value;
  throw new TypeError(`'${name}' is a whole number of milliseconds from 0 to ${LONGEST_MS}, not ${inspect(value)}`);
}

function referenceTo({ name, type, incarnation }) {
  return new Reference(name, type, incarnation);
}

/** What the host takes for white space. That of trim() also has spaces that do not break a line. */
const SPACE = /[\t-\r\x1c-\x20\u1680\u2000-\u2006\u2008-\u200a\u2028\u2029\u205f\u3000]/;

/**
 * The host's rule. A byte order mark and white space around a text do not belong to it: editors add them. Random bytes
 * may end like white space, so they lose only one line end.
 */
function keyOf(given) {
  const text = given.toString();
  if (Buffer.from(text).equals(given)) {
    let from = text.startsWith('\ufeff') ? 1 : 0;
    let to = text.length;
    while (from < to && SPACE.test(text[from])) from++;
    while (from < to && SPACE.test(text[to - 1])) to--;
    const key = text.slice(from, to);
    if (!/\p{Cc}/u.test(key)) return Buffer.from(key);
  }
  if (given.at(-1) !== 10) return given;
  return given.subarray(0, given.at(-2) === 13 ? -2 : -1);
}

/** Opens a session at the first of the hosts that answers. */
async function openSession(addresses, options) {
  refuseRemovedSwitches();
  const { user, tls, keyFile, lease = DEFAULT_LEASE_MS, patience = DEFAULT_PATIENCE_MS, waitForHost = 0 } = options;
  const places = String(addresses).split(',').map((each) => placeOf(each.trim()));
  const given = options.key === undefined && keyFile !== undefined ? await readFile(keyFile) : options.key;
  const givenKey = typeof given === 'string' || given instanceof Uint8Array ? Buffer.from(given) : Buffer.alloc(0);
  const key = keyOf(givenKey);
  if (key.length === 0) {
    throw new TypeError("the option 'key' is missing: text or bytes; 'holdfast serve' writes it to data/authkey");
  }
  return new Session(places, {
    key, user, tls, lease: milliseconds('lease', lease), patience: milliseconds('patience', patience),
    trace: options.trace,
  }).open(milliseconds('waitForHost', waitForHost));
}

/** Connects to a host, or to the first of several hosts of a cluster that answers. */
async function connect(address, options = {}) {
  return new Holdfast(await openSession(address, options));
}

/** A client of a host. It is one session: when it is closed, the host releases all locks that its proxies hold. */
class Holdfast {
  #session;
  #states;
  #holders = 0;
  #unmade = new Unmade();

  constructor(session) {
    this.#session = session;
    session.batches = new OpenBatches();
    session.revive = (reference) => (reference.name.includes('*') ? this.at(reference) : reference); // a child
    this.host = this.at(new Reference('', 'host', 0));
    this.#states = new States(this.host, session);
  }

  /** An object of any type or offered class: it is made when it is first used, unless there is one with that name. */
  object(type, given, options) {
    const name = asKey(given);
    if (typeof name === 'object' && options === undefined) return this.object(type, undefined, name);
    const isByName = name !== undefined && name !== null;
    const { replacements } = this.#session;
    const expires = options?.ttl_ms > 0;
    const create = () => this.host.create(type, name, options);
    const search = expires ? create : replacements.watching(create);
    const target = new Target(async () => {
      const made = referenceTo(await search());
      if (expires) replacements.expires(made.name); // for the other proxies of the name
      this.#unmade.made(name);
      return made;
    }, { isByName, name });
    if (isByName) this.#unmade.add(name, target);
    return this.#proxy(type, target);
  }

  /** The actor of this type and key. Its first call makes it. */
  actor(type, key) {
    return this.#actor(new Reference(actorName(type, key), type, 0));
  }

  /** The last committed state of an actor, with its number and version. */
  state(type, key, options) {
    return this.#states.state(type, key, options);
  }

  /** Finds actors by their states. */
  states(type, options) {
    return this.#states.states(type, options);
  }

  /** One page of a sorted search, with the cursor of the next. */
  page(type, options) {
    return this.#states.page(type, options);
  }

  /** Counts the actors that a search finds, and adds up parts of their states. */
  totals(type, options) {
    return this.#states.totals(type, options);
  }

  /** The entries that an actor has under this name, by their keys. */
  entries(type, key, name, options) {
    return this.#states.entries(type, key, name, options);
  }

  /** Changes parts of a state without an operation. */
  mend(type, key, changes, options) {
    return this.#states.mend(type, key, changes, options);
  }

  /** The state of an actor now, and after each change. With a proxy and a question: each new answer. */
  follow(type, key, options) {
    return typeof key === 'function' ? this.#states.followAnswers(type, key, options)
      : this.#states.follow(type, key, options);
  }

  /** Waits for a state that meets a condition. With a proxy and a question: for such an answer. */
  until(type, key, holds, options) {
    return typeof key === 'function' ? this.#states.untilAnswer(type, key, holds, options)
      : this.#states.until(type, key, holds, options);
  }

  /** Its reference has no incarnation, because it means the name. Its type may be named as a built-in one is. */
  #actor(reference) {
    return new HostedObject(new Caller(this.#session), new Target(undefined, { reference }));
  }

  /** The object that has this name, and later the next one. */
  async find(given) {
    const name = asKey(given);
    const search = this.#session.replacements.watching(() => this.host.find(name));
    const reference = referenceTo(await search());
    if (reference.incarnation === 0) return this.#actor(reference);
    const { type } = reference;
    return this.#proxy(type, new Target(async () => {
      const next = referenceTo(await search());
      if (next.type === type) return next;
      throw new errors.WrongType(`'${name}' is a ${next.type} now, not a ${type}; find it again`);
    }, { reference, isByName: true }));
  }

  /** The object that a reference names, and never another one. */
  at(reference) {
    if (reference instanceof SharedObject) {
      const type = Object.keys(PROXIES).find((name) => reference instanceof PROXIES[name]);
      return this.#proxy(type, reference[TARGET].pinned());
    }
    return this.#proxy(reference.type, new Target(undefined, { reference }));
  }

  /** Sets the function that hears when a listener has missed events, or has ended. */
  onListenerNotice(handler) {
    if (typeof handler !== 'function') throw new TypeError('onListenerNotice needs a function, such as (notice) => …');
    this.#session.listeners.onNotice = handler;
  }

  /** Runs the calls that `record` makes as one: all take effect, or none. It gets a function for the objects. */
  async batch(record, options = {}) {
    if (typeof options !== 'object' || Object.keys(options).some((name) => name !== 'idempotencyKey')) {
      throw new TypeError('the only option of a batch is its key: batch(record, { idempotencyKey })');
    }
    return together(this.host.with(options), record);
  }

  /** Each proxy is a holder of its own: two proxies of one lock exclude each other. */
  #proxy(type, target) {
    if (type === 'schedule') target.unmade = this.#unmade;
    const holders = TYPES[type]?.lost === undefined ? undefined
      : new Holders(this.#session, `proxy-${++this.#holders}`, type);
    return new (PROXIES[type] ?? HostedObject)(new Caller(this.#session, holders), target);
  }

  /** Ends the session: the host releases what it holds and cancels its waiting calls. */
  close() {
    return this.#session.batches.closeAfter(() => this.#session.close());
  }
}

for (const type of Object.keys(TYPES)) {
  if (type !== 'host') {
    Holdfast.prototype[camel(type)] = function object(name, options) {
      return this.object(type, name, options);
    };
  }
}

module.exports = { Holdfast, connect, keyOf, openSession };
