/** One object: who holds it and who waits, what it says about itself, and what this user may do with it. */
import { Acts } from './act.js';
import { abort, drop, endSession, pauseQueue, requeueDeadLetters } from './actions.js';
import { Calling } from './calling.js';
import { Dialog } from './dialog.js';
import { readableLine } from './exact.js';
import { ActorHistory } from './history.js';
import { Jobs } from './jobs.js';
import { ObjectName, Sentence } from './names.js';
import { useObject } from './object-news.js';
import { PENDING, Pending } from './pending.js';
import { Holders, Waiting } from './people.js';
import { html } from './preact.js';
import { Depth } from './queues.js';
import { ActorState } from './state.js';
import { timeOfDay } from './words.js';

const SAID_ELSEWHERE = new Set(['name', 'type', 'incarnation', 'operations', 'options', 'facts', 'waiting', 'watching',
  'owner', 'writer']);
const QUEUES = new Set(['queue', 'joinable_queue']);
const MOST_ENDS = 3; // buttons that end sessions

function Details({ about, isActor }) {
  const all = Object.entries({ ...about.options, ...about })
    .filter(([key]) => !SAID_ELSEWHERE.has(key) && !(isActor && PENDING.includes(key)));
  return html`
    <h3>${isActor ? 'Details' : 'State'}</h3>
    <dl>${all.map(([key, value]) => html`<dt>${key.replaceAll('_', ' ')}</dt>
      <dd><bdi>${typeof value === 'string' ? value : readableLine(JSON.stringify(value))}</bdi></dd>`)}</dl>`;
}

function Facts({ facts }) {
  return html`
    <h3>Latest facts</h3>
    ${facts.length ? html`<ol class="events">${facts.map(({ number, fact, parts, at }) => html`
      <li key=${number}><time class="soft">${timeOfDay(at, 0)}</time>
        <span class="fact">${fact} <bdi class="soft">${readableLine(JSON.stringify(parts))}</bdi></span>
      </li>`)}</ol>`
      : html`<p class="soft">Nothing has changed since you opened this.</p>`}`;
}

function Operations({ operations }) {
  const permitted = operations.filter(({ may }) => may);
  return html`
    <details>
      <summary>You may call ${permitted.length} of its ${operations.length} operations</summary>
      <dl>${permitted.map(({ name, doc }) => html`<dt><code>${name}</code></dt><dd>${doc}</dd>`)}</dl>
    </details>`;
}

export function ObjectPanel({ name, overview, names, me, onClose }) {
  const { object, may, who, about, facts, problem } = useObject(name, overview.time);
  const queue = overview.queues.find(one => one.name === name);
  const troubles = overview.stuck.filter(({ objects }) => objects.includes(name));
  const showsJobs = object?.type === 'schedule' && may.has('jobs');
  const isActor = object?.incarnation === 0;
  const callable = object?.operations.filter(operation => operation.may);
  const actions = object ? [
    ...(who?.holders ?? []).filter(({ kind }) => kind !== 'job' && kind !== 'operation')
      .slice(0, MOST_ENDS).map(({ client }) => endSession(client, overview, names, me)),
    ...who?.holders[0]?.kind === 'operation' ? [abort(name)] : [],
    ...about && QUEUES.has(object.type) ? [pauseQueue(name, about.paused, may)] : [],
    ...about?.dead_letters ? [requeueDeadLetters(name, about.dead_letters, may.has('requeue_dead_letters'))] : [],
    drop(name, who?.waits, may.has('drop')),
  ] : [];
  return html`
    <${Dialog} kind="panel" onClose=${onClose}>
      <div class="head"><div><h2 id="panel-title"><${ObjectName} name=${name} /></h2>
        <p class="soft">${object?.type}</p></div>
        <button class="act close" aria-label="Close" onClick=${onClose}>✕</button></div>
      ${troubles.map(({ text, clients, objects }) => html`
        <p class="alarm"><${Sentence} text=${text} clients=${clients.map(client => names.get(client))}
          objects=${objects} /></p>`)}
      ${problem && html`<p class="alarm" role="alert">${problem}</p>`}
      ${queue && html`<div class=${queue.state}><${Depth} queue=${queue} height=${90} /></div>`}
      ${showsJobs && html`<${Jobs} name=${name} count=${about?.jobs ?? Infinity} may=${may} time=${overview.time} />`}
      ${(isActor || !object && problem && name.includes('/')) // a state needs no class
        && html`<${ActorState} name=${name} time=${overview.time} isSure=${isActor} />`}
      ${isActor && about && html`<${Pending} name=${name} about=${about} time=${overview.time} />`}
      ${isActor && callable.length > 0 && html`<${Calling} name=${name} operations=${callable} />`}
      ${who && !showsJobs && (who.held > 0 || !queue && !isActor)
        && html`<${Holders} who=${who} clients=${overview.clients} />`}
      ${who && (who.waits > 0 || !isActor) && html`<${Waiting} who=${who} />`}
      ${about && html`<${Details} about=${about} isActor=${isActor} />`}
      ${isActor && may.has('facts') && html`<${ActorHistory} name=${name} />`}
      ${may?.has('facts') && html`<${Facts} facts=${facts} />`}
      ${object && html`<${Operations} operations=${object.operations} />`}
      <div class="foot"><${Acts} actions=${actions} /></div>
    <//>`;
}
