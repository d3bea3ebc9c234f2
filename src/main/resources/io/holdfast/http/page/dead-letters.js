/** The dead letters of a queue, a page at a time, each with buttons that retry and discard it. */
import { Act, Missing } from './act.js';
import { cut, readable } from './exact.js';
import { callOn } from './host.js';
import { Long } from './long.js';
import { ObjectName, Problem, plain } from './names.js';
import { inspectPage } from './object-pages.js';
import { usePages } from './paging.js';
import { needing } from './permitted.js';
import { html } from './preact.js';
import { counted, number } from './words.js';

const LONGEST = 600; // of an item or an error, until the user wants more
const REASONS = { released: 'released', lease_over: 'its lease ran out', session_ended: 'its session ended' };

function letterOf(fields) {
  const [count, reason, error] = ['count', 'reason', 'error'].map(key => JSON.parse(fields.get(key) ?? 'null'));
  return { id: Number(fields.get('id')), item: readable(fields.get('item')), count, reason, error };
}

async function pageOf(queue, start) {
  const { rows, next } = await inspectPage(queue, 'dead_letters', start, last => ({ from: letterOf(last).id + 1 }));
  return { rows: rows.map(letterOf), next };
}

/** A queue never gives an id to a second letter, and `callOn` never reaches a later queue of the same name. */
function actionsOf(queue, { id, item }, may) {
  const subject = html`the dead letter ${id} of <${ObjectName} name=${queue.name} />`;
  const action = (verb, done, operation, effect) => ({
    verb,
    question: html`${verb} ${subject}?`,
    effects: [html`<span class="json">${cut(item, LONGEST)}</span>`, effect],
    run: () => callOn(queue, operation, { id }),
    done: html`${done} ${subject}.`,
    ...needing(may, operation),
  });
  return [action('Retry', 'Retried', 'requeue_dead_letter', 'It is delivered again, as a new item.'),
    action('Discard', 'Discarded', 'take_dead_letter', 'It is deleted. This cannot be undone.')];
}

function Letter({ letter: { id, item, count, reason, error }, actions }) {
  return html`
    <li><span class="soft">id ${id}, ${counted(count, 'delivery', 'deliveries')}${
      !error || reason !== 'released' ? `, ${REASONS[reason] ?? reason}` : ''}</span>
      <span>${actions.map(action => html` <${Act} action=${action} />`)}</span>
      <small class="json"><${Long} text=${item} most=${LONGEST} /></small>
      ${error && html`<small class="alarm"><bdi><${Long} text=${plain(error)} most=${LONGEST} /></bdi></small>`}
    </li>`;
}

function Letters({ queue, may, version }) {
  const { rows, problem, isFirst, buttons } = usePages(start => pageOf(queue, start), {}, { version });
  const actions = rows?.map(letter => actionsOf(queue, letter, may)) ?? [];
  return html`
    <${Problem} text=${problem} />
    <ul class="people failed">
      ${rows?.map((letter, at) => html`<${Letter} key=${letter.id} letter=${letter} actions=${actions[at]} />`)}
      ${rows?.length === 0 && html`<li class="soft">${isFirst ? 'None' : 'No more'}</li>`}
    </ul>
    ${buttons}
    <${Missing} actions=${actions.flat()} />`;
}

/** @param {{queue: object, may: Set<string>, about: ?object, time: number}} _ `about` is the host's description */
export function DeadLetters({ queue, may, about, time }) {
  return html`
    <div class="dead-letters">
      <h3>Dead letters${about && `: ${number(about.dead_letters)}`}</h3>
      ${may.has('dead_letters') ? html`<${Letters} queue=${queue} may=${may} version=${about?.facts ?? time} />`
        : html`<p class="soft">To see them, you need the permission <code>dead_letters</code>.</p>`}
    </div>`;
}
