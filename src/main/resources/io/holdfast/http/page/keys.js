/**
 * The name TYPE/KEY has escapes for what a name cannot contain, as `ActorNames` writes them. The host gets names, and
 * people read and type keys. In the name of any other object, % means nothing.
 */

/** The types whose objects have keys, as far as the host has told them. */
export const keyTypes = new Set();

export const LONGEST_NAME = 255;

const ESCAPED = new RegExp(String.raw`[%*\\'"\x00-\x1F\x7F-\xA0\xAD\u0600-\u0605\u061C\u06DD\u070F\u0890\u0891\u08E2`
  + String.raw`\u1680\u180E\u2000-\u200B\u200E\u200F\u2028-\u202F\u205F-\u206F\u3000\uFEFF\uFFF9-\uFFFB\u{110BD}`
  + String.raw`\u{110CD}\u{13430}-\u{1343F}\u{1BCA0}-\u{1BCA3}\u{1D173}-\u{1D17A}\u{E0001}\u{E0020}-\u{E007F}]`, 'gu');
const ESCAPES = /(?:%[\dA-F]{2})+/gi;
const UNSEEN = /[\p{C}\p{Zl}\p{Zp}]/gu;

export const escaped = key => key.replace(ESCAPED, letter =>
  [...new TextEncoder().encode(letter)].map(byte => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join(''));

/** A % that begins no escape stays. The function gets each decoded part. */
export const unescaped = (text, part = same => same) => text.replace(ESCAPES, escapes => {
  try {
    return part(decodeURIComponent(escapes));
  } catch {
    return escapes;
  }
});

/** What is invisible, or turns the direction of writing, keeps its escape. */
const visible = text => unescaped(text, part => part.replace(UNSEEN, encodeURIComponent));

export const hasKey = text => text.includes('/') && keyTypes.has(text.split('/')[0]);

/** A name with its key as the user wrote it. */
export const asWritten = name => hasKey(name) ? visible(name) : name;

/** The reverse of `asWritten`. A type needs no escapes. */
export const asName = written => hasKey(written) ? escaped(written) : written;

/** An address has a name, unless a person has typed it. */
export const nameIn = text => asName(unescaped(text)) === text ? text : asName(text);

/** A sentence of the host with its keys as they were written. A command stays as it is, because it takes names. */
export function withKeys(sentence) {
  const type = `(?:${[...keyTypes].filter(each => /^\w+$/.test(each)).join('|') || '(?!)'})/`;
  return sentence.replace(new RegExp(`'holdfast [^']*'|'${type}[^']*'|(?<![\\w/])${type}[^'",;:]*`, 'g'),
    found => found.startsWith('\'holdfast ') ? found : visible(found));
}

/**
 * How the names begin that a search finds: those that begin with the text, and those of any type whose key does.
 *
 * @param {string} text
 * @returns {string[]} sorted; no name has two of them
 */
export function prefixesOf(text) {
  const all = [...new Set([text, asName(text), ...[...keyTypes].map(type => `${type}/${escaped(text)}`)])]
    .filter(prefix => prefix.length <= LONGEST_NAME).sort();
  return all.filter(prefix => !all.some(other => other !== prefix && prefix.startsWith(other)));
}
