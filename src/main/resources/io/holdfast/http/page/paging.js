/** Turning the pages of a list that may change meanwhile. */
import { useAnswer } from './asking.js';
import { html, useState } from './preact.js';

/**
 * @template Start
 * @param {function(Start): Promise<{rows: object[], next: ?Start}>} read gives the page that begins there
 * @param {Start} first
 * @param {{version?: unknown, everyMs?: number}} when the page is read again if the version changes, and so often
 * @returns {{rows?: object[], problem?: string, isFirst: boolean, hasMore: boolean, buttons: object}}
 */
export function usePages(read, first, { version, everyMs }) {
  const [starts, setStarts] = useState([first]);
  const { rows, next = null, problem } = useAnswer(() => read(starts.at(-1)), [starts, version], everyMs);
  const isTurned = JSON.stringify(next) === JSON.stringify(starts.at(-1)); // and the new page is not here yet
  const isFirst = starts.length === 1;
  const buttons = (!isFirst || next !== null) && html`
    <div class="acts">
      <button class="act" disabled=${isFirst} onClick=${() => setStarts(starts.slice(0, -1))}>Previous</button>
      <button class="act" disabled=${next === null}
        onClick=${() => !isTurned && setStarts([...starts, next])}>Next</button>
    </div>`;
  return { rows, problem, isFirst, hasMore: next !== null, buttons };
}
