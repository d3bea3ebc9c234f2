'use strict';
// Long values behind the JSON of a frame: docs/bridge-protocol.md, "Values in binary".

/** Shorter bytes, texts and lists gain nothing. */
const SHORTEST = 512;
const FEWEST_NUMBERS = 64;
/** No text and no key of a dict looks like this, because their quotes and dollar signs are escaped. */
const PLACE = /\{"\$tail":(\["\w+",\d+,\d+\])\}/g;

/** The tail of one call. Its parts are copies, because the program may change its values after the call. */
class Tail {
  /** @type {Buffer[]} */
  parts = [];
  size = 0;

  /**
   * @param {unknown} value
   * @returns {string | undefined} the JSON that takes its place; undefined if it does not belong into a tail
   */
  take(value) {
    if (typeof value === 'string') {
      return value.length >= SHORTEST && value.isWellFormed() ? this.#add('text', Buffer.from(value)) : undefined;
    }
    if (Buffer.isBuffer(value)) return value.length >= SHORTEST ? this.#add('bytes', Buffer.from(value)) : undefined;
    if (!Array.isArray(value) || value.length < FEWEST_NUMBERS) return undefined;
    // A whole number is an int for the host. Unlike every(), findIndex() also sees holes.
    if (value.findIndex((item) => typeof item !== 'number' || Number.isInteger(item)) >= 0) return undefined;
    const floats = Buffer.allocUnsafe(8 * value.length);
    value.forEach((item, i) => floats.writeDoubleLE(item, 8 * i));
    return this.#add('floats', floats);
  }

  /**
   * @param {string} kind
   * @param {Buffer} part
   * @returns {string}
   */
  #add(kind, part) {
    this.parts.push(part);
    this.size += part.length;
    return `{"$tail":["${kind}",${this.size - part.length},${part.length}]}`;
  }
}

/**
 * @param {Buffer} tail
 * @param {[string, number, number]} place
 * @returns {Buffer | string | (number | bigint)[]}
 */
function readPart(tail, [kind, offset, length]) {
  const part = tail.subarray(offset, offset + length);
  if (part.length !== length) throw new Error('a value lies beyond the tail of its frame');
  if (kind === 'bytes') return Buffer.from(part);
  if (kind === 'text') return part.toString();
  if (kind !== 'floats' && kind !== 'integers') throw new Error(`a tail has no '${kind}'`);
  const numbers = [];
  for (let at = 0; at < length; at += 8) {
    if (kind === 'floats') {
      numbers.push(part.readDoubleLE(at));
    } else {
      const near = part.readInt32LE(at + 4) * 2 ** 32 + part.readUInt32LE(at);
      numbers.push(Number.isSafeInteger(near) ? near : part.readBigInt64LE(at));
    }
  }
  return numbers;
}

/**
 * @param {string[]} keys
 * @param {...unknown[]} columns
 * @returns {object[]} the rows of a table
 */
function rowsOf(keys, ...columns) {
  const blank = Object.fromEntries(keys.map((key) => [key, null])); // so that __proto__ is a key like any other
  return columns[0].map((first, index) => {
    const row = { ...blank };
    for (let column = 0; column < keys.length; column++) row[keys[column]] = columns[column][index];
    return row;
  });
}

/**
 * The same JSON without a tail.
 *
 * @param {string} text
 * @param {Buffer} tail
 * @param {(value: any, kind: string) => string} write
 * @returns {string}
 */
function inlined(text, tail, write) {
  return text.replace(PLACE, (all, json) => {
    const place = JSON.parse(json);
    return write(readPart(tail, place), place[0]);
  });
}

module.exports = { Tail, inlined, readPart, rowsOf };
