'use strict';
const { inspect } = require('node:util');

const DECIMAL = 'decimal.Decimal';
const UUID = 'uuid.UUID';
const LITERALS = new Set([DECIMAL, UUID, 'datetime.date', 'datetime.time', 'datetime.timedelta']);

/** What JSON.parse() does not keep: that 2.0 and 1e+16 are floats, and the order of keys that are digits. */
const FRAGILE = /\d(?:\.0|e\+\d+)[,\]}]|"\d+":/;
const FOREIGN = '{"$foreign":';

/** The text from which each fragile Opaque was parsed. */
const sources = new WeakMap();

/**
 * A value that JavaScript has no type for, such as a UUID or an instance of a Python class. It is written back as it
 * came.
 */
class Opaque {
  /** @param {object} json with its tag */
  constructor(json) {
    this.json = json;
    Object.freeze(this);
  }

  /** @returns {string} the text of a literal, or else the JSON, so that different values never share a string */
  toString() {
    return literalText(this) ?? JSON.stringify(this.json);
  }

  /** @returns {string | object} the text of a literal, as in plain JSON over HTTP, or else the tagged form */
  toJSON() {
    return literalText(this) ?? this.json;
  }

  /**
   * @param {string} hint
   * @returns {string | number} a number where decimals are compared, because as text 9 is more than 10
   */
  [Symbol.toPrimitive](hint) {
    return hint === 'number' && this.json.$foreign?.type === DECIMAL ? Number(this.toString()) : this.toString();
  }

  /** @returns {string | Opaque} */
  [inspect.custom]() {
    const text = literalText(this);
    return text === undefined ? this : `${this.json.$foreign.type}(${inspect(text)})`;
  }
}

/**
 * The text of a UUID, a decimal, a date, a time of day or a duration.
 *
 * @param {unknown} value
 * @returns {string | undefined} undefined for any other value
 */
function literalText(value) {
  const foreign = value instanceof Opaque ? value.json.$foreign : undefined;
  if (!LITERALS.has(foreign?.type)) return undefined;
  if (typeof foreign.parts === 'string') return foreign.parts;
  return foreign.type === UUID ? pickledUuid(foreign.parts) : undefined;
}

/**
 * Python's uuid1() adds the attribute `is_safe`, so the host keeps such a UUID as the steps of its pickle.
 *
 * @param {any} parts of which the last is ('build', attributes)
 * @returns {string | undefined}
 */
function pickledUuid(parts) {
  const int = Array.isArray(parts) ? parts.at(-1)?.$tuple?.[1]?.int : undefined;
  const digits = String(int?.$int ?? int);
  if (!/^\d+$/.test(digits)) return undefined;
  return BigInt(digits).toString(16).padStart(32, '0').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

/**
 * Wherever the client takes a key or a name, a literal stands for its text.
 *
 * @template T
 * @param {T} value
 * @returns {T | string}
 */
const asKey = (value) => literalText(value) ?? value;

/**
 * @param {string} text
 * @param {number} start of a JSON object in it
 * @returns {number} the index after that object
 */
function endOfObject(text, start) {
  let [at, depth, inString] = [start, 0, false];
  do {
    const character = text[at++];
    if (character === '\\') at++;
    else if (character === '"') inString = !inString;
    else if (!inString && character === '{') depth++;
    else if (!inString && character === '}') depth--;
  } while (depth > 0 && at < text.length);
  return at;
}

/**
 * Parses a frame. A foreign value that parsing would change becomes {$source: its text}, for fromSource().
 *
 * @param {string} text
 * @param {(source: string) => string} [whole] gives a foreign value the parts that it has in the frame's tail
 * @returns {any}
 */
function parseFrame(text, whole) {
  if (!text.includes('$foreign') || !whole && !FRAGILE.test(text)) return JSON.parse(text);
  let [rewritten, end] = ['', 0];
  for (let start = text.indexOf(FOREIGN); start >= 0; start = text.indexOf(FOREIGN, end)) {
    rewritten += text.slice(end, start);
    end = endOfObject(text, start);
    const source = whole ? whole(text.slice(start, end)) : text.slice(start, end);
    rewritten += FRAGILE.test(source) ? JSON.stringify({ $source: source }) : source;
  }
  return JSON.parse(rewritten + text.slice(end));
}

/**
 * @param {string} source
 * @returns {Opaque}
 */
function fromSource(source) {
  const value = new Opaque(JSON.parse(source));
  sources.set(value, source);
  return value;
}

/**
 * @param {Opaque} value
 * @returns {string} its JSON as the host sent it, unless the program has changed it
 */
function toSource(value) {
  const [source, now] = [sources.get(value), JSON.stringify(value.json)];
  return source !== undefined && JSON.stringify(JSON.parse(source)) === now ? source : now;
}

module.exports = { Opaque, asKey, fromSource, parseFrame, toSource };
