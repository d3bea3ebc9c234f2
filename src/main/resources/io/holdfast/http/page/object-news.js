import { call, get } from './host.js';
import { useEffect, useRef, useState } from './preact.js';

const MOST_FACTS = 20;

/** Asks an object for whatever this user may know: who uses it, what it says about itself, and its new facts. */
async function news(name, before) {
  const object = before.object ?? await get(`api/objects/${encodeURIComponent(name)}`);
  const may = new Set(object.operations.filter(operation => operation.may).map(operation => operation.name));
  const ask = (operation, args) => may.has(operation) ? call(name, operation, args) : null;
  // Without the $, it could be a method of the object's class.
  const [who, about] = await Promise.all([ask('who'), object.may_describe ? call(name, '$describe') : null]);
  // Only what is new from now on: the whole state of an object may be large.
  const from = before.next ?? (about && about.facts + 1);
  const feed = from && await ask('facts', { from, most: MOST_FACTS, wait: 0 });
  const latest = (feed?.facts ?? []).map(fact => ({ ...fact, at: Date.now() })).reverse();
  const facts = [...latest, ...before.facts].slice(0, MOST_FACTS);
  return { object, may, who, about, facts, next: feed?.next ?? from };
}

/** What one object says, asked again each time that `time` changes. */
export function useObject(name, time) {
  const [known, setKnown] = useState({ facts: [] });
  const asking = useRef(false);
  useEffect(() => {
    if (asking.current || known.refused) {
      return; // with a slow answer, the next overview is soon enough
    }
    asking.current = true;
    news(name, known).then(setKnown, ({ message, status }) =>
      setKnown({ ...known, problem: message, refused: status >= 400 && status < 500 }))
      .finally(() => {
        asking.current = false;
      });
  }, [time]);
  return known;
}
