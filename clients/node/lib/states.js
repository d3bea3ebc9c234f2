'use strict';
// Reads, searches, mends and follows the states of actors: docs/states.md.
const { setTimeout: sleep } = require('node:timers/promises');
const { inspect, isDeepStrictEqual } = require('node:util');
const { actorName } = require('./actor-names.js');
const { backoffMs } = require('./backoff.js');
const { errors } = require('./errors.js');
const { Opaque, asKey } = require('./opaque.js');
const { Question } = require('./question.js');
const { TARGET } = require('./shared-object.js');

const PAGE = 1_000;
const DEFAULT_LIMIT = 100;
const WAIT_MS = 20_000;
const WAIT_WITHOUT_STATE_MS = 1_000;
const FIRST_PAUSE_MS = 50;
const LONGEST_PAUSE_MS = 1_000;

const whole = (value) => inspect(value, { depth: null, maxArrayLength: null, maxStringLength: null });

/** @typedef {{actor: string, key: string, number: number, version: number, state: any}} ActorState */

function isPlain(value) {
  return Object.prototype.toString.call(value) === '[object Object]';
}

function conditionsOf(where) {
  if (Array.isArray(where)) return where;
  if (typeof where === 'string') return [where];
  if (isPlain(where)) return Object.entries(where).map(([path, value]) => [path, '=', value]);
  throw new TypeError(`'where' is an object such as {status: 'paid'}, or a list such as [['total', '>=', 100]], not ${
    inspect(where)}`);
}

/** A misspelled option would give an unsorted page, or the totals of all actors. */
function requireNoOthers(others, known) {
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) {
    throw new TypeError(`there is no option '${unknown}'; use where, prefix, ${known}, version or signal`);
  }
}

/** A copy, because the program may change the answer that it gets. */
function comparable(answer) {
  try {
    return [structuredClone(answer)];
  } catch { // the question has made something else of the operation's result
    return whole(answer);
  }
}

function requireCondition(holds, of) {
  if (typeof holds !== 'function') {
    throw new TypeError(`the condition is a function of the ${of}, not ${inspect(holds)}`);
  }
}

function nameOf(actor) {
  const reference = actor?.[TARGET]?.reference;
  if (reference?.incarnation !== 0 || !reference.name.includes('/')) {
    throw new TypeError('a question is for an actor; pass what holdfast.actor() returns before it');
  }
  return reference.name;
}

/** The reads of the host, with states and entries in this version of their class; without one, as they are stored. */
function inVersion(host, version) {
  const read = (operation) => (...args) => host.readAs({ versions: [version] }, operation, args);
  return version === undefined ? host
    : { actorState: read('actor_state'), actorStates: read('actor_states'), actorEntries: read('actor_entries'),
      searchStates: read('search_states'), totalStates: read('total_states') };
}

/** The states of one client. */
class States {
  #host;
  #session;

  constructor(host, session) {
    this.#host = host;
    this.#session = session;
  }

  /**
   * Repeats a read while hosts or their leader are away.
   *
   * @param {(host: any) => Promise<any>} ask
   * @param {AbortSignal | undefined} signal
   * @param {number} patienceMs for how long
   */
  async #read(ask, signal, patienceMs = this.#session.patience) {
    const endMs = performance.now() + patienceMs;
    for (let pauses = 0; ; pauses++) {
      const pauseMs = backoffMs(FIRST_PAUSE_MS, LONGEST_PAUSE_MS, pauses);
      try {
        return await ask(this.#host.with({ signal }));
      } catch (error) {
        signal?.throwIfAborted();
        const mayPass = [errors.Unavailable, errors.Unknown, errors.Timeout].some((kind) => error instanceof kind);
        if (!mayPass || this.#session.isClosing || performance.now() + pauseMs >= endMs) throw error;
      }
      await sleep(pauseMs, undefined, { signal }).catch(() => signal.throwIfAborted());
    }
  }

  /** @returns {Promise<ActorState>} */
  async state(type, key, { version, signal } = {}) {
    const name = actorName(type, key);
    return this.#read((host) => inVersion(host, version).actorState(name), signal);
  }

  #search(ask, version, signal) {
    return this.#read((host) => ask(inVersion(host, version)), signal);
  }

  async page(type, options = {}) {
    const { where = [], prefix = '', orderBy = [], limit = DEFAULT_LIMIT, after, version, signal, ...others } = options;
    requireNoOthers(others, 'orderBy, limit, after');
    const args = [actorName(type, prefix), conditionsOf(where), [orderBy].flat(), after ?? '', limit];
    return this.#search((host) => host.searchStates(...args), version, signal);
  }

  /** A sum of decimals is text, because a number would round it. */
  async totals(type, { where = [], prefix = '', sum = [], version, signal, ...others } = {}) {
    requireNoOthers(others, 'sum');
    const args = [actorName(type, prefix), conditionsOf(where), [sum].flat()];
    const totals = await this.#search((host) => host.totalStates(...args), version, signal);
    const sums = Object.entries(totals.sums)
      .map(([path, value]) => [path, value instanceof Opaque ? value.json.$foreign.parts : value]);
    return { ...totals, sums: Object.fromEntries(sums) };
  }

  /** Asks for a page only when the loop wants more, so a search that nobody reads has ended. */
  async* states(type, { where = [], prefix = '', orderBy, version, signal } = {}) {
    const [names, conditions] = [actorName(type, prefix), conditionsOf(where)];
    for (let after = ''; after !== null;) {
      const page = await (orderBy === undefined
        ? this.#read((host) => inVersion(host, version).actorStates(names, conditions, after, PAGE), signal)
        : this.page(type, { where: conditions, prefix, orderBy, limit: PAGE, after, version, signal }));
      yield* page.states;
      after = page.next;
    }
  }

  async* entries(type, key, name, { from, through, before, prefix, reverse = false, version, signal } = {}) {
    const actor = actorName(type, key);
    const bounds = [from, through, before, prefix].map((bound) => asKey(bound) ?? null);
    let after = null;
    do {
      const page = await this.#read((host) => inVersion(host, version)
        .actorEntries(actor, name, ...bounds, after, reverse, PAGE), signal);
      yield* page.entries;
      after = page.next;
    } while (after !== null);
  }

  /** Sends only the changes: JavaScript would make an int of each float without a fraction in the rest. */
  async mend(type, key, changes, { version, signal } = {}) {
    const stored = await this.state(type, key, { signal });
    const isOther = version !== undefined && version !== stored.version;
    const read = () => this.state(type, key, { version, signal });
    const { actor, number, state } = isOther ? await read() : stored;
    if (state === null) {
      throw new errors.NoSuchObject(`'${actor}' has no state, and mending makes none; check the key`);
    }
    const before = new Map(typeof changes === 'function' ? Object.entries(state).map(([k, v]) => [k, whole(v)]) : []);
    const wanted = typeof changes === 'function' ? await changes(state) : changes;
    if (!isPlain(wanted)) {
      throw new TypeError(`the changes are an object such as {status: 'paid'}, not ${inspect(wanted)}`);
    }
    const all = Object.entries(wanted).filter(([path, value]) => before.get(path) !== whole(value))
      .map(([path, value]) => (value === undefined ? [path] : [path, value]));
    if (all.length === 0) return;
    // The function may have changed its copy. If the actor has changed instead, the number refuses the edit.
    const edit = isOther ? [[...all, { as_seen: true }], (await read()).state, version] : [all];
    await this.#host.with({ signal }).mendState(actor, number, ...edit);
  }

  async* follow(type, key, { version, signal } = {}) {
    const name = actorName(type, key);
    for (let seen = null; ;) {
      const now = await this.#read((host) => inVersion(host, version).actorState(name, seen, WAIT_MS), signal,
        Infinity);
      const isNews = now.number !== seen;
      seen = now.number;
      if (isNews) yield now;
    }
  }

  async until(type, key, holds, options) {
    requireCondition(holds, 'state');
    for await (const { state } of this.follow(type, key, options)) {
      if (state !== null && await holds(state)) return state;
    }
  }

  /**
   * Reads the number of the state before it asks, and then waits for another number, so no change can pass unnoticed
   * between an answer and the wait. It also asks if the wait ends without a change: an answer may depend on the time.
   */
  async* followAnswers(actor, ask, { signal } = {}) {
    const name = nameOf(actor);
    const question = new Question(this.#host.with({ signal }), actor.with({ signal }), name, ask);
    let [seen, waitMs, last] = [null, 0, undefined];
    const round = async (host) => {
      seen = (await host.actorState(name, seen, waitMs)).number;
      waitMs = 0; // after a failure, it asks again without waiting for a change
      return question.ask();
    };
    for (;;) {
      const answer = await this.#read(round, signal, Infinity);
      const copy = comparable(answer);
      const isNews = !isDeepStrictEqual(copy, last);
      last = copy;
      // The number 0 comes again after a deletion, so it does not prove that a new answer still holds.
      waitMs = isNews && seen === 0 ? WAIT_WITHOUT_STATE_MS : WAIT_MS;
      if (isNews) yield answer;
    }
  }

  async untilAnswer(actor, ask, holds, options) {
    requireCondition(holds, 'answer');
    for await (const answer of this.followAnswers(actor, ask, options)) {
      if (await holds(answer)) return answer;
    }
  }
}

module.exports = { States };
