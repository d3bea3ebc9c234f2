/** The stored fields of a user's class as its author knows them. docs/journal-format.md describes the stored form. */
import { compact, quoted } from './exact.js';
import { asWritten } from './keys.js';

/** The version of a per-key object's state, unless its class has a StateForm. */
export const OF_FIELDS = '1';

const CONTENTS = ['@value', '@data', '@items', '@entries'];
const LISTENERS = new Set(['$listener', '$function']);

const textOf = leaf => typeof leaf === 'string' && leaf.startsWith('"') ? JSON.parse(leaf) : compact(leaf);

/** A leaf without quotes, so that no text of the user can be taken for it. */
const words = text => quoted(text).slice(1, -1);

const arePairs = part => Array.isArray(part) && part.every(Array.isArray);

function reference(ref, nameOf) {
  const [name, type] = ['name', 'type'].map(key => textOf(ref.get(key)));
  if (!LISTENERS.has(type)) {
    return words(`the object ${asWritten(name)}`);
  }
  return words(name ? `a listener of the client ${nameOf(name.replace(/\.\d+$/, ''))}` : 'a listener that has ended');
}

/** The path of each object that the state has in more than one place, by its number. */
function placesIn(tree, path = [], places = new Map()) {
  if (tree instanceof Map && tree.has('@id')) {
    places.set(compact(tree.get('@id')), path.join('.') || 'this object');
  }
  for (const [key, part] of typeof tree === 'string' ? [] : tree.entries()) {
    if (key === '@entries' && arePairs(part)) {
      part.forEach(([its, value]) => [its, value].forEach(each =>
        placesIn(each, [...path, typeof its === 'string' ? textOf(its) : '…'], places)));
    } else if (key !== '@data') {
      placesIn(part, CONTENTS.includes(key) ? path : [...path, key], places);
    }
  }
  return places;
}

/**
 * @param {import('./exact.js').Tree} state
 * @param {function(string): string} nameOf gives the name of a client by its id
 * @returns {Map<string, import('./exact.js').Tree>} only for reading: some leaves are no JSON
 */
export function ownFields(state, nameOf = id => id) {
  const places = placesIn(state);
  const fieldsOf = (object, isOwn) => new Map([...object]
    .filter(([key, part]) => isOwn(key) && !(part instanceof Map && part.has('@now')))
    .map(([key, part]) => [key === '@more' ? '(nested deeply)' : key, shown(part)]));

  function entries(pairs) {
    const all = pairs.map(shown);
    const byKey = new Map(all.map(([key, value]) => [textOf(key), value]));
    return byKey.size === all.length && all.every(([key]) => typeof key === 'string') ? byKey : all;
  }

  function contents(key, part) {
    if (key === '@data') {
      return part; // a Value, whose keys mean nothing here
    }
    return key === '@entries' && arePairs(part) ? entries(part) : shown(part);
  }

  function shown(tree) {
    if (!(tree instanceof Map)) {
      return Array.isArray(tree) ? tree.map(shown) : tree;
    }
    const ref = tree.has('@proxy') && tree.get('@data')?.get?.('$ref');
    if (ref) {
      return reference(ref, nameOf);
    } else if (tree.has('@same')) {
      return words(`the same as ${places.get(compact(tree.get('@same'))) ?? 'another part'}`);
    } else if (tree.has('@given')) {
      return words(`the factory's ${textOf(tree.get('@given'))}`);
    } else if (tree.has('@static')) {
      return words(`the constant ${textOf(tree.get('@static'))}`);
    }
    const fields = fieldsOf(tree, key => !key.startsWith('@'));
    const key = CONTENTS.find(each => tree.has(each));
    if (key) {
      const inner = contents(key, tree.get(key));
      return fields.size ? fields.set('(contents)', inner) : inner;
    }
    // Only the class tells the variants of an interface apart.
    return tree.has('@class')
      ? new Map([['(class)', words(textOf(tree.get('@class')).replace(/.*[.$]/, ''))], ...fields]) : fields;
  }

  const top = fieldsOf(state, key => key === '@more' || !key.startsWith('@'));
  const key = CONTENTS.find(each => state.has(each)); // the object itself is a collection
  return key ? top.set('(contents)', contents(key, state.get(key))) : top;
}
