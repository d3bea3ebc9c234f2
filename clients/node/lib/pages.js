'use strict';
// Reads a container that does not fit a frame: docs/bridge-protocol.md, "Large containers".
const { errors } = require('./errors.js');
const { encode } = require('./values.js');

const LONGEST_PAGE = 10_000;

/** The operations that return all of a container, by its type. */
const WHOLE_READS = {
  dict: ['copy', 'keys', 'values', 'items', 'reversed'], set: ['copy', 'members'], list: ['copy', 'reversed'],
  array: ['tolist'],
};

/**
 * @param {(offset: number | null, most: number) => Promise<[number, unknown[]]>} ask reads one page
 * @returns {Promise<unknown[]>} the items of all pages
 */
async function readAll(ask) {
  const pages = [];
  for (let offset = null, most = LONGEST_PAGE; offset === null || offset > 0;) {
    try {
      const [start, page] = await ask(offset, most);
      pages.push(page);
      offset = start;
      most = Math.min(LONGEST_PAGE, most + Math.floor(most / 8) + 1);
    } catch (error) {
      if (!(error instanceof errors.TooLarge) || most === 1) throw error;
      most = Math.ceil(most / 4);
    }
  }
  return pages.reverse().flat();
}

/**
 * @param {unknown[]} items
 * @param {(item: any) => unknown} keyOf
 * @returns {any[]} the first item of each key
 */
function distinct(items, keyOf) {
  const seen = new Set();
  return items.filter((item) => {
    const key = encode(keyOf(item)); // a Set would compare tuples and bytes by identity
    return key.includes('{"$float":"nan"}') || (!seen.has(key) && seen.add(key)); // each nan is a key of its own
  });
}

/**
 * The result of an operation that has failed as one call. That failure stands if pages cannot help.
 *
 * @param {any} proxy
 * @param {string} type
 * @param {string} operation
 * @param {Error} failure
 * @returns {Promise<unknown>}
 */
async function inPages(proxy, type, operation, failure) {
  if (!(failure instanceof errors.TooLarge)) throw failure;
  const one = proxy.with({ pinned: true });
  const keysOnly = type === 'dict' && ['keys', 'reversed'].includes(operation);
  const changes = async () => (type === 'list' || type === 'array' ? (await one.describe()).facts : 0);
  const before = await changes();
  let items = await readAll((offset, most) => one.rangeBefore(offset, most, keysOnly || undefined));
  if (await changes() !== before) { // items may have moved from one page to another
    throw new errors.Failed(`the ${type} changed while it was read in pages; read it again, or let its readers and `
      + 'writers hold a lock', { type: 'RuntimeError' });
  }
  if (type === 'set' || keysOnly) {
    items = distinct(items, (key) => key);
    if (operation === 'copy') return new Set(items);
  } else if (type === 'dict') {
    items = distinct(items, ([key]) => key);
    if (operation === 'values') return items.map(([, value]) => value);
    if (operation === 'copy') {
      return items.every(([key]) => typeof key === 'string') ? Object.fromEntries(items) : new Map(items);
    }
  }
  return operation === 'reversed' ? items.reverse() : items;
}

module.exports = { WHOLE_READS, inPages };
