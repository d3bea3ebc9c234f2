'use strict';

const MOST_WARNINGS = 20;
const MOST_ENDS = 1_000;

/**
 * Warns when a name continues at another object, unless the program expects the end of the earlier one.
 *
 * Time is a counter here. A drop explains the end of the objects that were found before it, and an expiry explains
 * every end. So a program that drops an object at its start still hears when the next one is lost.
 */
class Replacements {
  #warned = new Set();
  #ends = new Map(); // when each name was ended, the oldest first
  #now = 0;

  /**
   * Returns a search that warns when it finds another object than the last time.
   *
   * @param {() => Promise<{name: string, type: string, incarnation: number, created?: boolean}>} ask calls the host
   */
  watching(ask) {
    let last;
    let foundAt;
    return async () => {
      const askedAt = this.#now;
      const next = await ask();
      if (next.incarnation !== last) {
        if (last !== undefined) this.#replaced(next, foundAt);
        last = next.incarnation;
        foundAt = askedAt;
      }
      return next;
    };
  }

  /**
   * The program calls this operation.
   *
   * @param {{name: string, op: string}} call
   */
  called({ name, op }) {
    if (op === 'drop') this.ends(name);
    else if (op === 'expire_after') this.expires(name);
    else if (op === 'never_expire' && this.#ends.get(name) === Infinity) this.#ends.delete(name);
  }

  /** The program drops the present object of this name, or has heard that it has expired. */
  ends(name) {
    this.#expect(name, ++this.#now);
  }

  /** The program gives the object of this name a time to live. */
  expires(name) {
    this.#expect(name, Infinity);
  }

  #expect(name, time) {
    if (name.startsWith('~')) return; // an object without a name has no successor
    const earlier = this.#ends.get(name) ?? 0;
    this.#ends.delete(name);
    this.#ends.set(name, Math.max(earlier, time));
    if (this.#ends.size > MOST_ENDS) this.#ends.delete(this.#ends.keys().next().value);
  }

  #replaced({ name, type, created }, foundAt) {
    if (type === 'pool') return; // its workers attach again by themselves, and no journal keeps it
    if (this.#ends.get(name) > foundAt || this.#warned.size >= MOST_WARNINGS || this.#warned.has(name)) return;
    this.#warned.add(name);
    const what = created ? 'a new object, which has just been created. The'
      : 'another object, which this client has not created. Unless a split cluster has merged the two, the';
    const end = this.#warned.size === MOST_WARNINGS ? '. No more of these warnings follow' : '';
    process.emitWarning(`'${name}' continues at ${what} contents and holders of the earlier object are gone: it was `
      + 'lost with its node or host, has expired, or somebody dropped it. To get ObjectGone instead, use '
      + `proxy.with({ pinned: true }). To survive a crash, give the host a journal or the cluster voters${end}`,
    { code: 'HOLDFAST_REPLACED_OBJECT' });
  }
}

module.exports = { Replacements };
