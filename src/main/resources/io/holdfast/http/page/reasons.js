/** The host tells what is stuck about actors and classes with the reasons of other things: old clients know no more. */

/** The reason, or `actors_wait`, `actors_failed` or `no_class`. */
export function reasonOf({ reason, objects, text }, nodes) {
  if (reason === 'refuses_writes') {
    return nodes.some(({ ready, why }) => !ready && text.endsWith(why)) ? reason : 'no_class';
  }
  return (objects.length === 0 && { no_taker: 'actors_wait', dead_letters: 'actors_failed' }[reason]) || reason;
}
