/** The host tells of actors, classes and losses with the reasons of other things: old clients know no more. */

/**
 * The reason, or `actor_hangs`, `actors_wait`, `actors_failed`, `no_class`, `partitions_stopped`, `dropped`,
 * `failed`, `disk` or `backup`.
 */
export function reasonOf({ reason, objects, text }, { nodes, losses, actors }) {
  if (objects.length === 0 && /^(Disk of host|Idle actors and entries cannot) /.test(text)) {
    return 'disk';
  }
  if (objects.length === 0 && text.startsWith('Backup to ')) {
    return 'backup';
  }
  if (actors.some(({ stalls }) => stalls.some(({ actor }) => actor === objects[0]))) {
    return 'actor_hangs';
  }
  const loss = reason === 'dead_letters'
    && losses.find(({ object, latest }) => object === objects[0] && text.endsWith(latest));
  if (loss) {
    return loss.outcome;
  }
  if (reason === 'refuses_writes') {
    if (/^Partitions? \d/.test(text)) {
      return 'partitions_stopped';
    }
    return nodes.some(({ ready, why }) => !ready && text.endsWith(why)) ? reason : 'no_class';
  }
  return (objects.length === 0 && { no_taker: 'actors_wait', dead_letters: 'actors_failed' }[reason]) || reason;
}
