'use strict';
const { inspect } = require('node:util');
const { CALL, Operation, TERMS, onAbort } = require('./shared-object.js');

const DEFAULT_CONCURRENCY = 100;
const MOST_CONCURRENCY = 1_000;

/** An item waits behind the earlier ones, so the default deadline would fail a long map that is making progress. */
const CALL_WITHOUT_DEADLINE = Object.assign(new Operation('call'), { timeout: () => undefined });

/**
 * Calls a function of the pool's workers with each item. The first failure cancels the other calls.
 *
 * @param {any} pool its proxy
 * @param {string} name of the function
 * @param {Iterable<unknown>} items
 * @param {{concurrency?: number, tries?: number}} options
 * @returns {Promise<unknown[]>} the results, in the order of the items
 */
async function map(pool, name, items, { concurrency = DEFAULT_CONCURRENCY, tries, ...others } = {}) {
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) throw new TypeError(`there is no option '${unknown}'; use concurrency or tries`);
  if (typeof name !== 'string') {
    throw new TypeError(`map takes the name of a function that a worker offers, not ${inspect(name)}`);
  }
  if (!Number.isInteger(concurrency) || concurrency < 1 || concurrency > MOST_CONCURRENCY) {
    throw new TypeError(`'concurrency' is a whole number from 1 to ${MOST_CONCURRENCY}, not ${inspect(concurrency)}`);
  }
  const { signal } = pool[TERMS];
  signal?.throwIfAborted();
  const stop = new AbortController();
  const forget = signal && onAbort(signal, () => stop.abort(signal.reason));
  const calls = pool.with({ signal: stop.signal });
  const remaining = (function* each() { // all lanes read it, so a lane that fails closes it for the others
    for (const item of items) yield item;
  })();
  const results = [];
  const lane = async () => {
    for (const item of remaining) {
      const index = results.push(undefined) - 1;
      results[index] = await calls[CALL](CALL_WITHOUT_DEADLINE, [name, [item], {}, tries]);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, () => lane().catch((error) => stop.abort(error))));
  forget?.();
  stop.signal.throwIfAborted();
  return results;
}

module.exports = { map };
