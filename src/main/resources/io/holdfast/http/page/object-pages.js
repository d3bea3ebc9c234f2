/**
 * Reads the list of objects, and the contents of one, a page at a time. It calls only operations that read.
 *
 * @typedef {{label: string, value?: import('./exact.js').Tree, problem?: string}} Row
 * @typedef {function(number): Promise<{rows: Row[], next: ?number}>} Reader gives the page at an offset
 */
import { parse, readable } from './exact.js';
import { callAddress, callHost, exactly, get } from './host.js';

const OBJECTS = 12;
const ROWS = 20;
const MOST_REQUESTS = 20; // for one page of objects
const MOST_SEARCHES = 100; // for one page of a search, which asks once for each type
const TIMEOUT_MS = 2000;

/**
 * The named objects after this name. A type of actors is one row, named TYPE/, because there may be millions.
 *
 * @param {string} after
 * @param {string[]} actorTypes those that are known; an overview has only the first few
 * @returns {Promise<{rows: {name: string, type: string}[], next: ?string}>}
 */
export async function objectsAfter(after, actorTypes) {
  const rows = [];
  const ofActors = new Map(actorTypes.map(type => [type, true]));
  const isActor = name => name.includes('/') && ofActors.get(name.split('/')[0]);
  const behind = name => isActor(name) ? `${name.split('/')[0]}/\uffff` : name;
  let next = after;
  for (let requests = 0; next !== null && rows.length <= OBJECTS && requests < MOST_REQUESTS; requests++) {
    const page = await get(`api/objects?${new URLSearchParams({ after: next, limit: 100 })}`);
    for (const { name, type } of page.objects) {
      if (name.startsWith(`${type}/`) && !ofActors.has(type)) { // a dict may be named dict/1, too
        ofActors.set(type, await callHost('find', { name }).then(({ incarnation }) => incarnation === 0, () => false));
      }
    }
    for (const one of page.objects) {
      const name = isActor(one.name) ? `${one.type}/` : one.name;
      if (name !== rows.at(-1)?.name && (!isActor(one.name) || one.name.startsWith(name))) {
        rows.push({ ...one, name });
      }
    }
    next = page.next && behind(page.next);
  }
  return rows.length > OBJECTS ? { rows: rows.slice(0, OBJECTS), next: behind(rows[OBJECTS - 1].name) }
    : { rows, next };
}

/**
 * The objects after this name that begin with one of the prefixes. Each request is a range of the host's sorted names.
 *
 * @param {string[]} prefixes sorted; no name has two of them
 * @param {string} after
 * @param {number} limit
 * @returns {Promise<{rows: object[], next: ?string}>} perhaps a short page, because its requests are limited
 */
export async function objectsBeginning(prefixes, after, limit) {
  const rows = [];
  let reached = after;
  const left = prefixes.filter(prefix => `${prefix}\uffff` > after);
  for (let requests = 0; left.length && rows.length <= limit && requests < MOST_SEARCHES; requests++) {
    const page = await callHost('list', { prefix: left[0], after: reached, limit: limit + 1 - rows.length });
    rows.push(...page.objects);
    reached = page.next ?? `${left.shift()}\uffff`;
  }
  return rows.length > limit ? { rows: rows.slice(0, limit), next: rows[limit - 1].name }
    : { rows, next: left.length ? reached : null };
}

/** The result of an operation that only reads. The host does not count the call as a use of the object. */
export const inspect = (object, operation, args = []) =>
  exactly('POST', callAddress(object, operation, { inspect: true, timeout: TIMEOUT_MS }), JSON.stringify(args))
    .then(answer => parse(answer).get('result') ?? 'null');

/**
 * A page from an operation that takes `most`. Large rows make it shorter, so only another call tells if more follow.
 *
 * @param {object} start the arguments that say where the page begins
 * @param {function(object): object} behind gives those of the page that follows a row
 * @returns {Promise<{rows: object[], next: ?object}>}
 */
export async function inspectPage(object, operation, start, behind, most = ROWS) {
  try {
    const rows = await inspect(object, operation, { ...start, most });
    const next = rows.length > 0 && behind(rows.at(-1));
    const hasMore = next
      && await inspect(object, operation, { ...next, most: 1 }).then(some => some.length > 0, () => true);
    return { rows, next: hasMore ? next : null };
  } catch (error) {
    if (error.code !== 'TooLarge' || most === 1) {
      throw error;
    }
    return inspectPage(object, operation, start, behind, Math.floor(most / 2));
  }
}

const numbered = (items, offset) => items.map((value, at) => ({ label: String(offset + at), value }));
const keyed = pairs => pairs.map(pair => pair.get('$tuple')).map(([key, value]) => ({ label: readable(key), value }));
const named = fields => [...fields].map(([label, value]) => ({ label, value }));
const single = value => [{ label: 'value', value }];
const range = offset => [offset, ROWS];
const pageOf = (all, offset) =>
  ({ rows: all.slice(offset, offset + ROWS), next: offset + ROWS < all.length ? offset + ROWS : null });

/** How the contents of each built-in type are read. An operation without `args` returns all of them. */
export const CONTAINERS = new Map(Object.entries({
  dict: { operation: 'range', args: range, rowsOf: keyed },
  list: { operation: 'get_range', args: range, rowsOf: numbered },
  set: { operation: 'range', args: range, rowsOf: numbered },
  array: { operation: 'get_slice', args: offset => [offset, offset + ROWS], rowsOf: numbered },
  namespace: { operation: 'items', rowsOf: named },
  value: { operation: 'get', rowsOf: single },
  counter: { operation: 'get', rowsOf: single },
}));

/**
 * @param {{name: string, type: string}} object
 * @param {number} length
 * @returns {Reader}
 */
function containerReader(object, length) {
  const { operation, args, rowsOf } = CONTAINERS.get(object.type);
  return async offset => {
    const rows = offset >= length ? [] : rowsOf(await inspect(object, operation, args?.(offset)), offset);
    const end = offset + rows.length; // a page of large items is shorter
    return args ? { rows, next: end > offset && end < length ? end : null } : pageOf(rows, offset);
  };
}

const ROWS_OF_JDK = new Map([['to_array', numbered], ['entry_set', keyed]]);

/**
 * Reads the stored fields of an object, and the results of its read-only operations without parameters.
 * A collection has no operation for a range, so it is read whole, and cut into pages here.
 *
 * @param {{name: string, operations: object[]}} object
 * @param {Set<string>} may
 * @param {function(Map): Map} view shows the fields that the host has stored by itself, without a StateForm
 * @returns {Reader}
 */
function instanceReader(object, may, view) {
  const getters = object.operations
    .filter(each => each.may && each.reads && each.signatures.some(({ types }) => !types))
    .map(each => ({ label: `${each.name}()`, operation: each.name }));
  const answered = ({ label, operation }) => inspect(object, operation)
    .then(value => ({ label, value }), ({ message }) => ({ label, problem: message }));
  const itemsOf = row => inspect(object, row.operation)
    .then(all => ROWS_OF_JDK.get(row.operation)(Array.isArray(all) ? all : all.get('$set'), 0)).catch(() => [row]);
  return async offset => {
    const unread = [];
    const facts = may.has('facts') && await inspect(object, 'facts', { from: 0, wait: 0 })
      .then(told => told.get('gap').get('state'), ({ message }) => {
        unread.push({ label: 'fields', problem: message }); // such as a state that is too long for an answer
      });
    const stored = Array.isArray(facts) && facts.find(fact => fact.get('fact') === '"state_became"');
    const [state, version] = ['state', 'version'].map(key => stored && stored.get('parts').get(key));
    const expanded = await Promise.all(getters.map(row => ROWS_OF_JDK.has(row.operation) ? itemsOf(row) : [row]));
    const { rows, next } = pageOf([...state ? named(version === '0' ? view(state) : state) : unread,
      ...expanded.flat()], offset);
    return { rows: await Promise.all(rows.map(row => row.operation ? answered(row) : row)), next };
  };
}

/**
 * @param {object} object as api/objects/NAME describes it: a container, or an object of a user's class
 * @param {Set<string>} may the operations that this user may call
 * @param {number} [length] of a container, if this user may know it
 * @param {function(Map): Map} [view] see instanceReader
 * @returns {Reader}
 */
export const contentsReader = (object, may, length = Infinity, view = same => same) =>
  object.built_in ? containerReader(object, length) : instanceReader(object, may, view);
