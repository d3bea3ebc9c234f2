/** How a view stays up to date: it asks the host again as time passes, and after whatever may have changed it. */
import { createContext, useContext, useEffect, useRef, useState } from './preact.js';

/**
 * `time` is that of the latest overview, so nothing is asked while the host is away or the page is hidden. `comebacks`
 * counts how often the host has come back, and `acts` the actions that are done. `me` is who is signed in.
 */
export const Live = createContext();

const SLACK_MS = 300; // overviews do not come exactly once a second
const AFTER_REFUSAL_MS = 10_000; // the host logs and counts refusals
const REFUSALS = [400, 403, 413];

/** While the host cannot answer, what it said last is still the best that is known. A draft may depend on it. */
const outlasts = status => !status || status === 401 || status >= 500;

/**
 * The latest answer, with the `problem` and `code` of a failure. It asks again when a cause changes, after a failure,
 * after an action, and when the host is back.
 *
 * @param {function(object, function(object): boolean): Promise<object>} ask gets the answer before, and a function that
 *     shows a part of the next one. That function returns false if nobody waits for the rest
 * @param {unknown[]} causes
 * @param {number | function(number): number} [everyMs] it also asks so often; a function gets how long it took
 * @returns {object} empty until the first answer
 */
export function useAnswer(ask, causes, everyMs = Infinity) {
  const { time, comebacks, acts } = useContext(Live);
  const [known, setKnown] = useState({});
  const calls = useRef({ made: 0, shown: 0, latest: {} }).current;
  const again = () => {
    const own = ++calls.made;
    const beganMs = performance.now();
    const show = answer => {
      if (own >= calls.shown) { // not only the latest: at a busy object, that may never be the one that is answered
        Object.assign(calls, { shown: own, latest: answer });
        setKnown(answer);
      }
      return own === calls.made;
    };
    const end = (answer, pauseMs) => {
      if (show(answer)) {
        calls.dueMs = beganMs + pauseMs - SLACK_MS;
      }
    };
    calls.dueMs = Infinity; // with a slow answer, requests do not pile up
    ask(calls.latest, show).then(
      answer => end(answer, typeof everyMs === 'function' ? everyMs(performance.now() - beganMs) : everyMs),
      ({ message, status, code }) => end({ ...outlasts(status) && calls.latest, problem: message, code },
        REFUSALS.includes(status) ? AFTER_REFUSAL_MS : 0));
  };
  useEffect(again, [...causes, comebacks, acts]);
  useEffect(() => {
    if (performance.now() >= calls.dueMs) {
      again();
    }
  }, [time]);
  useEffect(() => () => calls.made++, []);
  return known;
}
