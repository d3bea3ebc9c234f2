'use strict';
// Values as the bridge writes them: docs/bridge-protocol.md, "Values".
const { types } = require('node:util');
const { Opaque, fromSource, toSource } = require('./opaque.js');
const { inlined, readPart, rowsOf } = require('./tail.js');

const DEEPEST = 100;

/** @type {import('./tail.js').Tail | undefined} takes the long values of the arguments that are being encoded */
let tail;

/** A Python tuple, for keys of dicts and members of sets: `Tuple.of('a', 1)`. Everywhere else an array will do. */
class Tuple extends Array {
  static get [Symbol.species]() {
    return Array; // what map() and slice() give is no tuple
  }
}

/** A Python frozenset, for the same places. */
class FrozenSet extends Set {}

/** A float without a fraction: `new Float(2)` is 2.0 in Python, where the number 2 is an int. */
class Float extends Number {}

/** A time as another program wrote it: a Date has neither its microseconds nor its offset. */
class WrittenDate extends Date {
  constructor(text) {
    super(text);
    Object.defineProperty(this, 'text', { value: text });
  }
}

/** Names one life of a shared object. Store it in other objects; `holdfast.at(reference)` gives a proxy. */
class Reference {
  constructor(name, type, incarnation) {
    this.name = name;
    this.type = type;
    this.incarnation = incarnation;
    Object.freeze(this);
  }

  toString() {
    return this.name;
  }
}

const READERS = {
  $bytes: (text) => Buffer.from(text, 'base64'),
  $tuple: (items, read) => Tuple.from(items, read),
  $set: (items, read) => new Set(items.map(read)),
  $frozenset: (items, read) => new FrozenSet(items.map(read)),
  $int: (text) => BigInt(text),
  $float: (text) => ({ inf: Infinity, '-inf': -Infinity })[text] ?? NaN,
  $dict: (entries, read) => new Map(entries.map(([key, value]) => [read(key), read(value)])),
  $datetime: (text) => new WrittenDate(text),
  $ref: ({ name, type, incarnation }, read, revive) => revive(new Reference(name, type, incarnation)),
  $source: (source) => fromSource(source), // not on the wire: see parseFrame
};

/**
 * The value that parsed JSON stands for. Changes the JSON in place, as most of it stays as it is.
 *
 * @param {(reference: Reference) => unknown} revive what the program gets for a reference
 * @param {Buffer} [bytes] the tail of its frame
 */
function decode(json, revive = (reference) => reference, bytes = undefined) {
  if (json === null || typeof json !== 'object') return json;
  const keys = Object.keys(json);
  if (keys.length === 1 && /^\$[^$]/.test(keys[0])) {
    if (bytes && keys[0] === '$tail') return readPart(bytes, json.$tail);
    if (bytes && keys[0] === '$table') return rowsOf(...decode(json.$table, revive, bytes));
    return Object.hasOwn(READERS, keys[0])
      ? READERS[keys[0]](json[keys[0]], (part) => decode(part, revive, bytes), revive) : new Opaque(json);
  }
  for (const key of keys) {
    const item = json[key];
    if (item !== null && typeof item === 'object') json[key] = decode(item, revive, bytes);
  }
  if (!keys.some((key) => key.startsWith('$$'))) return json;
  return Object.fromEntries(keys.map((key) => [key.replace(/^\$\$/, '$'), json[key]]));
}

/**
 * The JSON text of a value. Instances of classes become dicts of their fields, or what their toJSON() returns.
 * Throws a TypeError for what has no value, or would lose some of its contents.
 */
function encode(value, depth = 1) {
  switch (typeof value) {
    case 'string': return tail?.take(value) ?? JSON.stringify(value);
    case 'number': return number(value);
    case 'boolean': return value ? 'true' : 'false';
    case 'undefined': return 'null';
    case 'bigint': return `{"$int":"${value}"}`;
    case 'object': return value === null ? 'null' : object(value, depth);
    default: throw new TypeError(`a ${typeof value} is no value`);
  }
}

/**
 * Runs an encoder, whose long values go into this tail.
 *
 * @template T
 * @param {import('./tail.js').Tail | undefined} taking undefined for none
 * @param {() => T} encoder
 * @returns {T}
 */
function withTail(taking, encoder) {
  const outer = tail;
  tail = taking;
  try {
    return encoder();
  } finally {
    tail = outer;
  }
}

/**
 * The same JSON with the values of its tail in their places.
 *
 * @param {string} text
 * @param {Buffer} bytes
 * @returns {string}
 */
function withoutTail(text, bytes) {
  return withTail(undefined, () => inlined(text, bytes,
    (value, kind) => encode(kind === 'floats' ? value.map((number) => new Float(number)) : value)));
}

/**
 * Encodes a value that may turn out to be a listener.
 *
 * @param {unknown} value
 * @returns {() => string} returns and throws as encode() would have
 */
function encodeTentatively(value) {
  try {
    const text = encode(value);
    return () => text;
  } catch (error) {
    return () => {
      throw error;
    };
  }
}

const VALUE_CLASSES = [Array, ArrayBuffer, Date, Error, Float, Map, Opaque, Promise, Reference, Set];

/**
 * Whether this is a function, or an object with methods that is not one of the usual values.
 *
 * @param {unknown} value
 * @returns {boolean}
 */
function hasCode(value) {
  if (value === null || typeof value !== 'object') return typeof value === 'function';
  if (ArrayBuffer.isView(value) || VALUE_CLASSES.some((type) => value instanceof type)) return false;
  for (let at = value; at && at !== Object.prototype; at = Object.getPrototypeOf(at)) {
    const isMethod = (key) => key !== 'constructor' && key !== 'toJSON'
      && typeof Object.getOwnPropertyDescriptor(at, key).value === 'function';
    if (Object.getOwnPropertyNames(at).some(isMethod)) return true;
  }
  return false;
}

function number(value) {
  if (Number.isInteger(value)) {
    if (Object.is(value, -0)) return '-0.0';
    if (Number.isSafeInteger(value)) return String(value);
    return Math.abs(value) <= 2 ** 63 ? `{"$int":"${BigInt(value)}"}` : value.toExponential(); // 1e300 is no bigint
  }
  if (Number.isFinite(value)) return String(value);
  return `{"$float":"${Number.isNaN(value) ? 'nan' : value > 0 ? 'inf' : '-inf'}"}`;
}

function time(date) {
  if (Number.isNaN(date.getTime())) throw new TypeError('an invalid Date is no value');
  if (date instanceof WrittenDate && Date.parse(date.text) === date.getTime()) return date.text; // it was not changed
  return date.toISOString().replace('Z', '+00:00');
}

/**
 * Throws if the host would take two of these for the same, and keep one. It compares them as Python does.
 *
 * @param {Iterable<unknown>} keys of a Map or Set
 * @param {number} depth
 */
function checkDistinct(keys, depth) {
  const all = Array.from(keys);
  if (all.every((key) => typeof key === 'string' || typeof key === 'number')) return;
  const compared = (key) => {
    if (typeof key === 'boolean' || key instanceof Float) return compared(+key);
    if (typeof key === 'bigint' || Number.isInteger(key)) return String(BigInt(key));
    if (key instanceof Tuple) return `(${key.map(compared).join()})`;
    return key instanceof FrozenSet ? `{${Array.from(key, compared).sort().join()}}` : encode(key, depth + 1);
  };
  if (new Set(withTail(undefined, () => all.map(compared))).size < all.length) {
    throw new TypeError('two keys of a Map or members of a Set are equal as values, as 1 and true are, so the host '
      + 'would keep only one. Make them differ, or leave one out');
  }
}

/**
 * Whether an object that is not plain has contents, and no field that shows any.
 *
 * @param {object} value
 * @returns {boolean}
 */
function hidesContents(value) {
  if (ArrayBuffer.isView(value) || types.isStringObject(value)) return false; // their items are their fields
  if (Object.keys(value).length > 0) return false;
  for (let type = Object.getPrototypeOf(value); type && Object.getPrototypeOf(type);
    type = Object.getPrototypeOf(type)) {
    if (Reflect.ownKeys(type).some((key) => key !== 'constructor')) return true; // its methods have private fields
  }
  return false;
}

/**
 * The text of an object of a class that values have; undefined for others. Not by instanceof alone, which fails for
 * those of another context, as in Jest.
 *
 * @param {object} value
 * @param {number} depth
 * @returns {string | undefined}
 */
function known(value, depth) {
  if (types.isUint8Array(value) || types.isDataView(value)) {
    const bytes = Buffer.from(value.buffer, value.byteOffset, value.byteLength);
    return tail?.take(bytes) ?? `{"$bytes":"${bytes.toString('base64')}"}`;
  }
  if (types.isAnyArrayBuffer(value)) return known(new Uint8Array(value), depth);
  if (value instanceof Date || types.isDate(value)) return `{"$datetime":"${time(value)}"}`;
  if (value instanceof Set || types.isSet(value)) {
    const members = list(value, depth);
    checkDistinct(value, depth);
    return `{"${value instanceof FrozenSet ? '$frozenset' : '$set'}":${members}}`;
  }
  if (value instanceof Map || types.isMap(value)) {
    const entries = Array.from(value, (entry) => list(entry, depth)).join();
    checkDistinct(value.keys(), depth);
    return `{"$dict":[${entries}]}`;
  }
  if (value instanceof Reference) return `{"$ref":${JSON.stringify(value)}}`;
  if (value instanceof Opaque) return toSource(value);
  if (!(value instanceof Float)) return undefined;
  return Number.isInteger(+value) && !Object.is(+value, -0) ? String(value).replace(/^-?\d+$/, '$&.0') : number(+value);
}

function list(items, depth) {
  return `[${Array.from(items, (item) => encode(item, depth + 1)).join()}]`;
}

function object(value, depth) {
  if (depth > DEEPEST) throw new TypeError(`it contains itself, or is nested more than ${DEEPEST} deep`);
  if (value instanceof Tuple) return `{"$tuple":${list(value, depth)}}`;
  if (Array.isArray(value)) return tail?.take(value) ?? list(value, depth);
  const isPlain = Object.getPrototypeOf(value) === Object.prototype;
  const text = isPlain ? undefined : known(value, depth);
  if (text !== undefined) return text;
  if (typeof value.toJSON === 'function') return encode(value.toJSON(), depth + 1);
  if (typeof value.then === 'function') throw new TypeError('a promise is no value; await it first');
  const keys = Object.keys(value);
  if (!isPlain && (value instanceof Error || types.isNativeError(value))) {
    keys.push(...['name', 'message'].filter((key) => !keys.includes(key) && typeof value[key] === 'string'));
  } else if (!isPlain && hidesContents(value)) {
    const name = value.constructor?.name || 'an object';
    throw new TypeError(`${name} is no value: its contents would be lost. Convert it to an array, bytes, text or a `
      + 'plain object, or give its class a toJSON()');
  }
  const entries = [];
  for (const key of keys) {
    if (value[key] !== undefined) {
      entries.push(`${JSON.stringify(key[0] === '$' ? `$${key}` : key)}:${encode(value[key], depth + 1)}`);
    }
  }
  return `{${entries.join()}}`;
}

module.exports = {
  Float, FrozenSet, Opaque, Reference, Tuple, decode, encode, encodeTentatively, hasCode, withTail, withoutTail,
};
