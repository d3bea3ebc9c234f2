/** Names come from strangers: they are shown as text, and cannot turn the text around them. */
import { asWritten, withKeys } from './keys.js';
import { html } from './preact.js';

export const objectAddress = name => `#object/${encodeURIComponent(name)}`;
export const findAddress = text => `#find/${encodeURIComponent(text)}`;
export const clientAddress = client => `#client/${encodeURIComponent(client)}`;

/** Without a name of its own, a client is called by its id. */
export const calledOr = (name, client) => name || client || 'unknown';

/** An object that a program made without a name has a long one, ~HOST.RANDOM. People see its beginning. */
export const shownName = name => asWritten(name).replace(/^~[^.]*\.(.{8}).*$/s, '~$1');

/** A sentence with names in it that we cannot find, without the characters that turn the direction of writing. */
export const plain = text => text.replace(/[\u202a-\u202e\u2066-\u2069]/g, '?');

/** The same for a sentence that the host has written, whose keys are shown as the user wrote them. */
export const told = text => plain(withKeys(text));

/** The same for an error where the page already says that something has failed. */
export const toldFailure = error => told(error.replace(/^Failed: /, ''));

export const Problem = ({ text }) => text && html`<p class="alarm" role="alert">${told(text)}</p>`;

export function Name({ text, full = text }) {
  return html`<bdi class="name" title=${full}>${text}</bdi>`;
}

export const ObjectName = ({ name }) => html`<${Name} text=${shownName(name)} full=${name} />`;

const everybodyIn = ({ clients, held }) => [...clients, ...held.flatMap(({ who }) => [...who.holders, ...who.waiting])];

/** The names of all clients that an overview mentions, by their ids. */
export function namesIn(overview) {
  return new Map(everybodyIn(overview).map(({ client, name }) => [client, calledOr(name, client)]));
}

/** Adds the id to each name that several clients of a new overview have, as the host does in its sentences. */
export function toldApart(overview) {
  const named = everybodyIn(overview).filter(({ client, name }) => client && name);
  const ids = new Map();
  named.forEach(({ client, name }) => ids.set(name, (ids.get(name) ?? new Set()).add(client)));
  for (const one of named.filter(({ name }) => ids.get(name).size > 1)) {
    one.name = `${one.name} (${one.client})`;
  }
  return overview;
}

const letters = /[\\^$.*+?()[\]{}|/]/g;

/** A sentence of the host. Client names in it are bold, and no name is longer than a line. */
export function Sentence({ text, clients, objects }) {
  const known = [...clients, ...objects.map(shownName)].filter(name => name)
    .sort((one, other) => other.length - one.length); // web-10 is not web-1
  if (!known.length) {
    return told(text);
  }
  const any = known.map(name => name.replace(letters, '\\$&')).join('|');
  const parts = withKeys(text).split(new RegExp(`(?<![\\p{L}\\p{N}])(${any})(?![\\p{L}\\p{N}])`, 'u'));
  return parts.map((part, at) => at % 2 === 0 ? part
    : html`<bdi class="said ${clients.includes(part) ? 'client' : ''}" title=${part}>${part}</bdi>`);
}
