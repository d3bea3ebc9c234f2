/**
 * JSON that comes back as it was. JSON.parse makes 1 of 1.0, rounds long numbers, and sorts keys that are digits.
 *
 * @typedef {Map<string, Tree> | Tree[] | string} Tree a leaf is its JSON text
 * @typedef {{path: (string | number)[], before: ?Tree, after: ?Tree}} Difference undefined where a part is missing
 */
const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s{}[\],:"]+/g;
const UNSEEN = /[\u007f-\u009f\u200b\u200e\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g;
const LONGEST_LINE = 48; // of a list or a dict that stays on one line

/** With escapes for what is invisible, or turns the direction of writing. */
export const quoted = text => JSON.stringify(text)
  .replace(UNSEEN, unseen => `\\u${unseen.charCodeAt(0).toString(16).padStart(4, '0')}`);

/**
 * @param {string} text
 * @returns {Tree}
 * @throws {SyntaxError} if it is not JSON
 */
export function parse(text) {
  JSON.parse(text);
  const tokens = text.match(TOKENS);
  let at = 0;
  const next = () => {
    const token = tokens[at++];
    if (token !== '[' && token !== '{') {
      return token[0] === '"' ? quoted(JSON.parse(token)) : token;
    }
    const items = [];
    while (tokens[at] !== ']' && tokens[at] !== '}') {
      items.push(token === '[' ? next() : [JSON.parse(tokens[at++]), next()]);
    }
    at++;
    return token === '[' ? items : new Map(items);
  };
  return next();
}

/** Such as $int; undefined for plain JSON. */
const tagOf = tree => tree instanceof Map && tree.size === 1 ? [...tree.keys()].find(key => /^\$[^$]/.test(key))
  : undefined;

function written(tree, indent, replace) {
  const own = replace(tree);
  if (typeof own === 'string') {
    return own;
  }
  const inner = indent === null ? null : `${indent}  `;
  const [open, close] = own instanceof Map ? '{}' : '[]';
  const parts = [...own.entries()].map(([key, item]) =>
    (own instanceof Map ? `${quoted(key)}:${indent === null ? '' : ' '}` : '') + written(item, inner, replace));
  const line = parts.join(indent === null ? ',' : ', ');
  return indent === null || line.length <= LONGEST_LINE && !line.includes('\n') ? open + line + close
    : `${open}\n${inner}${parts.join(`,\n${inner}`)}\n${indent}${close}`;
}

/** JSON for the host. */
export const compact = tree => written(tree, null, same => same);

/** JSON to edit. */
export const indented = tree => written(tree, '', part => tagOf(part) === '$foreign' ? compact(part) : part);

/** A decimal is 12.50, and not its tag. Text has quotes, so it cannot be taken for one. */
function untagged(tree) {
  const tag = tagOf(tree);
  const inner = tag && tree.get(tag);
  const text = tag === '$foreign' && inner instanceof Map && !inner.has('seal') ? inner.get('parts')
    : ['$int', '$float', '$datetime'].includes(tag) && inner;
  return typeof text === 'string' && /^"[\w.:+-]+"$/.test(text) ? text.slice(1, -1) : tree;
}

/** For people. */
export const readable = tree => written(tree, '', untagged);

const TAGGED = /\{"\$datetime":"[\w.:+-]+"\}|\{"\$foreign":\{(?:"\w+":"[\w.]+",){2}"parts":"[\w.:+-]+"\}\}/g;
const CUT_TAG = /\{"\$(?=fo|da)[\w":{,.]*?(?:(?:parts|datetime)":"([\w.:+-]*)"?\}?)?(?=…)/g;

/** The same for a line with compact JSON in it, which the host may have cut short. */
export const readableLine = line => line.replace(TAGGED, json => readable(parse(json))).replace(CUT_TAG, '$1');

/** At most so many characters of a text. */
export const cut = (text, most) => text.length > most ? `${text.slice(0, most)}…` : text;

/**
 * @param {?Tree} before
 * @param {?Tree} after
 * @returns {Difference[]} a tagged value, and a list whose length has changed, differ as a whole
 */
export function differences(before, after, path = []) {
  if (before instanceof Map && after instanceof Map && !tagOf(before) && !tagOf(after)) {
    return [...new Set([...before.keys(), ...after.keys()])]
      .flatMap(key => differences(before.get(key), after.get(key), [...path, key]));
  }
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length) {
    return before.flatMap((item, at) => differences(item, after[at], [...path, at]));
  }
  return before && after && compact(before) === compact(after) ? [] : [{ path, before, after }];
}

/**
 * @param {Tree} tree
 * @param {Difference[]} changes that were made to `base`
 * @param {Tree} base
 * @returns {Tree} a copy with the same changes
 */
export function withChanges(tree, changes, base) {
  const copy = structuredClone(tree);
  const part = (whole, key) => whole instanceof Map ? whole.get(key) : Array.isArray(whole) ? whole[key] : undefined;
  for (const { path, after } of changes) {
    // An item of a list has no name, so only its whole content shows that it is still the same one.
    const own = path.slice(0, path.findLastIndex(key => typeof key === 'number') + 1 || path.length);
    const [was, is] = [base, tree].map(whole => own.reduce(part, whole)).map(one => one && compact(one));
    const [parent, key] = [path.slice(0, -1).reduce(part, copy), path.at(-1)];
    if (was !== is || !(typeof key === 'string' ? parent instanceof Map : Array.isArray(parent))) {
      throw new Error(`${own.join('.')} has changed, too. Cancel, and edit the new state.`);
    } else if (parent instanceof Map) {
      after ? parent.set(key, after) : parent.delete(key);
    } else {
      parent[key] = after;
    }
  }
  return copy;
}
