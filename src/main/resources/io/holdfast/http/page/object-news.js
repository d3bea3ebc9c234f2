import { useAnswer } from './asking.js';
import { callOn, get } from './host.js';

const MOST_FACTS = 20;

/** Asks an object for whatever this user may know: who uses it, what it says about itself, and its new facts. */
async function news(name, earlier) {
  const object = await get(`api/objects/${encodeURIComponent(name)}`); // another may have taken the name
  const may = new Set(object.operations.filter(operation => operation.may).map(operation => operation.name));
  const ask = (operation, args) => may.has(operation) ? callOn(object, operation, args) : null;
  // Without the $, it could be a method of the object's class.
  const [who, about] = await Promise.all([ask('who'), object.may_describe ? callOn(object, '$describe') : null]);
  // A key has no incarnation to tell, but its facts are numbered anew after a drop.
  const isSame = object.incarnation === earlier.object?.incarnation && !(about?.facts + 1 < earlier.next);
  const before = isSame ? earlier : { facts: [] };
  // Only what is new from now on: the whole state of an object may be large.
  const from = before.next ?? (about && about.facts + 1);
  const feed = from && await ask('facts', { from, most: MOST_FACTS, wait: 0 })?.catch(() => null);
  const latest = (feed?.facts ?? []).map(fact => ({ ...fact, at: Date.now() })).reverse();
  const facts = [...latest, ...before.facts].slice(0, MOST_FACTS);
  return { object, may, who, about, facts, next: feed?.next ?? from };
}

/** What the object that has this name says, asked again with each overview. */
export const useObject = name => useAnswer(before => news(name, before), [], 0);
