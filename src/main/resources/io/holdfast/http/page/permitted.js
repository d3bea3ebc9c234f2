/** What this user may do. The page only disables what the host would refuse: the host still checks each call. */
import { Live, useAnswer } from './asking.js';
import { post } from './host.js';
import { useContext } from './preact.js';

const REFRESH_MS = 5000;
const MOST_PAIRS = 1000;

/**
 * The part of an action that enables its button, or says why not.
 *
 * @param {?Set<string>} may the operations that this user may call; undefined until the host has said so
 * @param {string} operation
 */
export const needing = (may, operation) => ({ may: may?.has(operation), needs: operation });

/**
 * @param {string[]} names
 * @param {string[]} operations of the host, whose permission goes by a name, or with `type` those of such objects
 * @param {string} [type]
 * @returns {function(...string): ?Set<string>} gives the operations that this user may call on all of those names
 */
export function usePermitted(names, operations, type) {
  const hasSharedKey = !useContext(Live).me.user;
  const { known } = useAnswer(async () => {
    const { permitted = [] } = hasSharedKey || !names.length || !operations.length ? {}
      : await post('api/permitted', { names, operations: operations.slice(0, MOST_PAIRS / names.length), type });
    return { known: new Map(permitted.map((may, at) => [names[at], may])) };
  }, [JSON.stringify([names, operations, type])], REFRESH_MS);
  return (...some) => hasSharedKey || some.every(name => known?.has(name))
    ? new Set(operations.filter(operation => hasSharedKey || some.every(name => known.get(name).includes(operation))))
    : undefined;
}
