'use strict';
const { setTimeout: sleep } = require('node:timers/promises');
const { backoffMs } = require('./backoff.js');
const { errors } = require('./errors.js');
const { Reference, encode } = require('./values.js');

const POLL_MS = 60_000; // the host answers after 20 s at the latest
const FIRST_RETRY_MS = 50;
const LONGEST_RETRY_MS = 2_000;
const MOST_REFUSALS = 3;
const MOST_CLASSES = 1_000;
const WARNING_PERIOD_MS = 60_000;
const MOST_WARNINGS = 10; // in a period
const TRANSIENT = new Set(['Unavailable', 'Unknown', 'Timeout', 'Cancelled']);
const WHY_MISSED = 'the object has restarted or moved to another host, or the listener was too slow, or an event '
  + 'could not be sent';

/** @typedef {{position: number, methods: string[]}} Place a parameter that takes a listener */

/** @type {(name: string) => string} `put_nowait` is `putNowait`, as in the Java client. */
const camel = (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());

/** @type {(name: string) => string} The name of an object, or of the one that a child belongs to. */
const rootOf = (name) => (name.includes('*') ? name.split('*', 1)[0] : name);

/** @type {(name: string) => string} */
const withoutTypes = (name) => name.split('(', 1)[0];

/** @type {(name: string) => string} What all spellings of an operation have in common. */
const folded = (name) => withoutTypes(name).replaceAll('_', '').toLowerCase();

/** @type {(error: {code?: string}) => boolean} */
const isTransient = (error) => TRANSIENT.has(error.code);

/** @type {(earlier: number) => Promise<void>} Waits before a poll is repeated. */
const pause = (earlier) => sleep(backoffMs(FIRST_RETRY_MS, LONGEST_RETRY_MS, earlier));

/**
 * @param {any} listener
 * @param {string} name in snake case
 * @returns {Function | undefined} never a method that all functions or objects have, such as `call`
 */
function methodOf(listener, name) {
  const spelling = [name, camel(name)].find((each) => typeof listener[each] === 'function'
    && listener[each] !== Function.prototype[each] && listener[each] !== Object.prototype[each]);
  return spelling && listener[spelling];
}

/**
 * Runs the program's code, whose failure must not stop later events.
 *
 * @param {string} object
 * @param {() => unknown} code
 */
async function deliver(object, code) {
  try {
    await code();
  } catch (error) {
    console.error("holdfast: a listener of '%s' has failed, and gets the next event as usual:", object, error);
  }
}

/** A listener at one object and its children. */
class Registration {
  isFunction = false;
  methods = new Set(); // the host may call no others
  stream;
  calls = 0; // that pass it, and are not answered
  lastPoll = 0; // the latest poll that was sent before such a call was answered
  mayBeHeld = false; // false until such a call was sent

  /**
   * @param {number} id
   * @param {any} listener
   */
  constructor(id, listener) {
    this.id = id;
    this.listener = listener;
  }

  /**
   * @param {string} name
   * @param {unknown[]} args
   */
  hear(name, args) {
    const { listener } = this;
    const method = this.methods.has(name) && methodOf(listener, name);
    if (method) return method.apply(listener, args);
    return this.isFunction ? listener(...args) : undefined;
  }
}

/** The listeners at one object and its children, and the poll that brings their events. */
class Inbox {
  #session;
  #root;
  #notify;
  #byId = new Map();
  #byListener = new Map();
  #polls = 0;
  #next = 0;
  stream = '';

  /**
   * @param {any} session
   * @param {string} root
   * @param {(notice: object) => unknown} notify
   * @param {() => void} forget called when it polls no more
   */
  constructor(session, root, notify, forget) {
    this.#session = session;
    this.#root = root;
    this.#notify = notify;
    /** Resolves when the host keeps events for this client. */
    this.opened = this.#poll();
    this.opened.then((first) => this.#run(first, forget), forget);
  }

  /**
   * @param {unknown} listener
   * @param {() => number} newId
   * @returns {Registration}
   */
  passing(listener, newId) {
    const known = this.#byListener.get(listener) ?? new Registration(newId(), listener);
    this.#byListener.set(listener, known);
    this.#byId.set(known.id, known);
    known.calls++;
    return known;
  }

  /**
   * @param {Registration} known
   * @param {boolean} wasSent
   */
  passed(known, wasSent) {
    known.calls--;
    known.lastPoll = this.#polls;
    known.mayBeHeld ||= wasSent;
    if (!known.mayBeHeld && known.calls === 0) this.#forget(known);
  }

  #forget({ id, listener }) {
    this.#byId.delete(id);
    this.#byListener.delete(listener);
  }

  async #poll() {
    this.#polls++;
    const answer = await this.#session.call({
      name: this.#root, op: '$events', args: encode([this.stream, this.#next]), timeout: POLL_MS,
    });
    ({ stream: this.stream, next: this.#next } = answer);
    return answer;
  }

  async #run(first, forget) {
    let failures = 0;
    let refusals = 0;
    for (let answer = first; this.#byId.size > 0 && !this.#session.isClosing; answer = undefined) {
      try {
        await this.#handle(answer ?? await this.#poll());
        failures = refusals = 0;
      } catch (error) {
        refusals = isTransient(error) ? 0 : refusals + 1;
        if (refusals >= MOST_REFUSALS) await this.#end(this.#forgetAllBut(new Set()), error.message);
        if (this.#byId.size > 0 && !this.#session.isClosing) await pause(failures++);
      }
    }
    forget();
  }

  async #handle({ stream, events, held }) {
    for (const [[id], method, args] of events) {
      const known = this.#byId.get(id);
      if (!known || this.#session.isClosing) continue;
      await (method === null ? this.#tell(known, 'missed', WHY_MISSED)
        : deliver(this.#root, () => known.hear(withoutTypes(method), args)));
    }
    if (!held) return;
    for (const id of held) if (this.#byId.has(id)) this.#byId.get(id).stream = stream;
    await this.#end(this.#forgetAllBut(new Set(held)).filter((known) => known.stream !== stream),
      'the session was lost, or the object was replaced');
  }

  /** A poll says nothing about a listener that was still on its way to the object. */
  #forgetAllBut(held) {
    const gone = [...this.#byId.values()]
      .filter(({ id, calls, lastPoll }) => !held.has(id) && calls === 0 && lastPoll < this.#polls);
    gone.forEach((known) => this.#forget(known));
    return gone;
  }

  async #end(all, reason) {
    for (const known of all) await this.#tell(known, 'ended', reason);
  }

  async #tell({ listener }, kind, reason) {
    if (this.#session.isClosing) return;
    await deliver(this.#root, () => this.#notify({ listener, object: this.#root, kind, reason }));
  }
}

/** Makes a function that warns of a few notices. A restart can end thousands of listeners, most of them used up. */
function noticeLog() {
  const logged = new Set();
  let periodEndMs = 0;
  return ({ object, kind, reason }) => {
    if (performance.now() >= periodEndMs) {
      logged.clear();
      periodEndMs = performance.now() + WARNING_PERIOD_MS;
    }
    const key = `${kind} ${object}`;
    if (logged.size >= MOST_WARNINGS || logged.has(key)) return;
    logged.add(key);
    const what = kind === 'ended' ? `has ended: ${reason}. Pass it again`
      : `may have missed events: ${reason}. Read the object's state again`;
    process.emitWarning(`a listener of '${object}' ${what}; onListenerNotice tells your program when to do that. `
      + 'Similar warnings are left out for a minute', { code: 'HOLDFAST_LISTENER' });
  };
}

/** The listeners that one client has passed to objects. */
class Listeners {
  #session;
  #inboxes = new Map(); // by the name of the root object
  #classes = new Map(); // what $listeners has answered
  #lastId = 0;
  #warn = noticeLog();

  /** @type {((notice: object) => unknown) | undefined} */
  onNotice;

  /** @param {any} session */
  constructor(session) {
    this.#session = session;
  }

  /**
   * @param {Reference} at
   * @param {string} operation
   * @returns {Place[] | undefined} undefined before learn()
   */
  places(at, operation) {
    const known = this.#classes.get(classOf(at));
    return known && (known.get(folded(operation)) ?? []);
  }

  /**
   * Asks the object which parameters take listeners.
   *
   * @param {Reference} at
   */
  async learn(at) {
    const { name, incarnation } = at;
    const answer = await this.#session.call({ name, incarnation, op: '$listeners', args: '[]', timeout: POLL_MS })
      .catch((error) => {
        if (isTransient(error) || error instanceof errors.ObjectGone || error instanceof errors.NoSuchObject) {
          throw error;
        }
      });
    if (this.#classes.size >= MOST_CLASSES) this.#classes.delete(this.#classes.keys().next().value);
    this.#classes.set(classOf(at), new Map(Object.entries(answer ?? {}).map(([op, places]) => [folded(op), places])));
  }

  /**
   * Has the object asked again, because its host or class may be upgraded.
   *
   * @param {Reference} at
   */
  unlearn(at) {
    this.#classes.delete(classOf(at));
  }

  /**
   * Begins to pass an argument as a listener. The call waits for `opened`, and reports its end to `passed`.
   *
   * @param {Reference} at
   * @param {any} listener
   * @param {Place[]} places those of its position
   * @returns {{text: string, opened: Promise<void>, passed: (wasSent: boolean) => void} | undefined} undefined if
   *     the argument is not a listener
   */
  pass(at, listener, places) {
    const methods = places.flatMap((place) => place.methods.map(withoutTypes));
    const isObject = methods.some((name) => methodOf(listener, name));
    if (!isObject && (places.length === 0 || typeof listener !== 'function')) return undefined;
    const root = rootOf(at.name);
    const notify = (notice) => (this.onNotice ?? this.#warn)(notice);
    const inbox = this.#inboxes.get(root) ?? new Inbox(this.#session, root, notify, () => this.#inboxes.delete(root));
    this.#inboxes.set(root, inbox);
    const known = inbox.passing(listener, () => ++this.#lastId);
    known.isFunction ||= !isObject;
    methods.forEach((name) => known.methods.add(name));
    return {
      text: encode(new Reference(String(known.id), isObject ? '$listener' : '$function', 0)),
      opened: inbox.opened.then(() => {
        known.stream = inbox.stream;
      }),
      passed: (wasSent) => inbox.passed(known, wasSent),
    };
  }
}

/**
 * @param {Reference} at
 * @returns {string} the same for the children of one type, and for the actors of one type
 */
function classOf({ name, type, incarnation }) {
  const isActor = incarnation === 0 && name.startsWith(`${type}/`);
  return `${isActor ? '' : rootOf(name)}*${type}*${incarnation}`;
}

module.exports = { Listeners, camel, deliver, isTransient, pause, rootOf };
