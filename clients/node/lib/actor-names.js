'use strict';
const { inspect } = require('node:util');
const { asKey } = require('./opaque.js');

/**
 * A fixed list and no categories of Unicode, because those grow: a key has the same name in every client and version.
 * clients/contract/README.md has the rule.
 */
const ESCAPED = new RegExp(String.raw`[%*\\'"\x00-\x1F\x7F-\xA0\xAD\u0600-\u0605\u061C\u06DD\u070F\u0890\u0891\u08E2`
  + String.raw`\u1680\u180E\u2000-\u200B\u200E\u200F\u2028-\u202F\u205F-\u206F\u3000\uFEFF\uFFF9-\uFFFB\u{110BD}`
  + String.raw`\u{110CD}\u{13430}-\u{1343F}\u{1BCA0}-\u{1BCA3}\u{1D173}-\u{1D17A}\u{E0001}\u{E0020}-\u{E007F}]`, 'gu');

function inBytes(character) {
  return Buffer.from(character).toString('hex').toUpperCase().replace(/../g, '%$&');
}

/** The name of an actor: TYPE/KEY. */
function actorName(type, given) {
  const key = asKey(given);
  if (typeof type !== 'string' || type === '' || type.includes('/')) {
    throw new TypeError(`the type of an actor is text without a slash, such as 'cart', not ${inspect(type)}`);
  }
  if (typeof key !== 'string' && typeof key !== 'bigint' && !Number.isSafeInteger(key)) {
    throw new TypeError('the key of an actor is text, a safe integer, a bigint or a Literal such as a UUID, '
      + `not ${inspect(key)}`);
  }
  return `${type}/${String(key).replace(ESCAPED, inBytes)}`;
}

module.exports = { actorName };
