/** The first line of the page: what is stuck, or that nothing is. */
import { html } from './preact.js';
import { shownName } from './names.js';
import { findingOf } from './reasons.js';
import { Trend } from './trend.js';
import { counted, duration, figure, listed, wordsFor } from './words.js';

const GAUGES = [
  ['calls', 'call/s', 'calls/s'],
  ['waiting', 'caller waits', 'callers wait'],
  ['failures', 'failure/s', 'failures/s'],
];
const SLOTS = 60;

function oneThing({ kind, subject, objects, clients, text }, names) {
  const what = listed.format(objects.map(shownName));
  const who = listed.format(clients.map(client => names.get(client) ?? client));
  const [are, hold] = clients.length === 1 ? ['is', 'holds'] : ['are', 'hold'];
  switch (what || subject ? kind : 'unknown') { // another version of a host may not tell the kind
    case 'deadlock': return `${who || what} ${are} in a deadlock`;
    case 'perhaps_deadlock': return `${who} may be in a deadlock`;
    case 'silent_holder': return who ? `${who} ${hold} ${what} and ${are} silent` : `Nobody releases ${what}`;
    case 'no_taker': return `Nobody takes items from ${what}`;
    case 'full': return `${what} is full`;
    case 'dead_letters': return `${what} has new dead letters`;
    case 'will_drop': return `${what} will soon drop dead letters`;
    case 'dropped': return `${what} has dropped something`;
    case 'failed': return `Something has failed in ${what}`;
    case 'missing_party': return `A party is missing at ${what}`;
    case 'refuses_writes': return 'A host refuses writes';
    case 'node_left': return `The node ${text.split(' ')[1]} has left the cluster`;
    case 'stopped': return 'A part of the cluster is stopped';
    case 'actor_hangs': return `${what} hangs`;
    case 'method_hangs': return `A method of ${what} hangs`;
    case 'blocks_loop': return `A method of ${what} blocks an event loop`;
    case 'method_waits': return `Calls wait behind a method of ${what}`;
    case 'actors_wait': return 'Messages or reminders wait';
    case 'actors_failed': return 'Messages or reminders have failed';
    case 'old_exception': return 'Repeated calls get an exception from before the latest deployment';
    case 'disk': return 'The disk of a host needs attention';
    case 'backup_late': return 'A backup is late';
    case 'backup_expiry': return 'The expiry of backups needs attention';
    case 'certificate': return 'A certificate needs attention';
    case 'no_class': return 'The host lacks the right class for some objects';
    default: return '1 thing is stuck';
  }
}

function title(stuck, names) {
  switch (stuck.length) {
    case 0: return 'Nothing is stuck';
    case 1: return oneThing(stuck[0], names);
    default: return counted(stuck.length, 'thing is stuck', 'things are stuck');
  }
}

function behind(stuck, { held, rates, pauses }) {
  if (stuck.length) {
    const sum = some => some.reduce((all, one) => all + one.waits, 0);
    const messages = sum(stuck.filter(({ kind }) => kind === 'actors_wait'));
    const callers = sum(stuck) - messages;
    const timed = stuck.filter(({ age }) => age === 'for');
    const began = duration(Math.max(0, ...timed.map(({ since_ms }) => since_ms)));
    return [
      callers && `${counted(callers, 'caller waits', 'callers wait')} because of this.`,
      messages && `${counted(messages, 'message waits', 'messages wait')}.`,
      timed.length && `${stuck.length === 1 ? 'It' : 'The first'} began ${began} ago.`,
      !pauses && !stuck.some(({ kind }) => kind === 'refuses_writes') && 'Everything else moves.',
    ].filter(Boolean).join(' ');
  }
  const waits = held.flatMap(({ who }) => who.waiting.map(({ waited_ms }) => waited_ms));
  return waits.length ? `${counted(rates.waiting, 'caller waits', 'callers wait')}, the longest for `
    + `${duration(Math.max(...waits))}.` : 'Nobody waits for a lock.';
}

/** A banner for each pause. Paused work is not stuck, but nobody should forget it. */
export function Pauses({ pauses = [] }) {
  return pauses.map(({ name, since_ms, text }) => html`
    <p class="pause" key=${name}><b>Paused for ${duration(since_ms)}:</b> <bdi role="status">${text}</bdi></p>`);
}

export function Headline({ overview, names, past }) {
  const stuck = overview.stuck.map(one => ({ ...one, ...findingOf(one) }));
  return html`
    <div class="headline">
      <div>
        <div role="status"><h1><bdi>${title(stuck, names)}</bdi></h1></div>
        <p class="soft">${behind(stuck, overview)}</p>
      </div>
      <ul class="gauges" aria-label="Rates">${GAUGES.map(([key, one, many]) => html`
        <li class=${key === 'waiting' && stuck.length ? 'stuck' : 'calm'}>
          <b>${figure(overview.rates[key])}</b>${' '}
          <span class="soft">${wordsFor(Number(figure(overview.rates[key])), one, many)}</span>
          <${Trend} values=${past.map(rates => rates[key])} slots=${SLOTS} height=${24} />
        </li>`)}
      </ul>
    </div>`;
}
