/** Reading and turning the pages of a list that may change meanwhile. */
import { html, useEffect, useRef, useState } from './preact.js';

/**
 * The latest answer, or its `problem`. It asks again whenever one of the causes changes.
 *
 * @param {function(): Promise<object>} ask
 * @param {unknown[]} causes
 * @returns {object} empty until the first answer
 */
export function useAnswer(ask, causes) {
  const [known, setKnown] = useState({});
  const calls = useRef({ made: 0, shown: 0 }).current;
  useEffect(() => {
    const own = ++calls.made;
    ask().catch(({ message }) => ({ problem: message })).then(answer => {
      if (own > calls.shown) { // not only the latest: at a busy object, that may never be the one that is answered
        calls.shown = own;
        setKnown(answer);
      }
    });
  }, causes);
  return known;
}

/**
 * @template Start
 * @param {function(Start): Promise<{rows: object[], next: ?Start}>} read gives the page that begins there
 * @param {Start} first
 * @param {unknown} version the page is read again when it changes
 * @returns {{rows?: object[], problem?: string, isFirst: boolean, buttons: object}}
 */
export function usePages(read, first, version) {
  const [starts, setStarts] = useState([first]);
  const { rows, next = null, problem } = useAnswer(() => read(starts.at(-1)), [starts, version]);
  const isFirst = starts.length === 1;
  const buttons = (!isFirst || next !== null) && html`
    <div class="acts">
      <button class="act" disabled=${isFirst} onClick=${() => setStarts(starts.slice(0, -1))}>Previous</button>
      <button class="act" disabled=${next === null}
        onClick=${() => next !== starts.at(-1) && setStarts([...starts, next])}>Next</button>
    </div>`;
  return { rows, problem, isFirst, buttons };
}
