/** One object: who holds it and who waits, what it says about itself, and what this user may do with it. */
import { Acts } from './act.js';
import { ABORT, abort, drop, endSession, pauseQueue, requeueDeadLetters } from './actions.js';
import { Calling } from './calling.js';
import { Contents } from './contents.js';
import { DeadLetters } from './dead-letters.js';
import { Dialog } from './dialog.js';
import { compact, cut, parse, readableLine } from './exact.js';
import { ActorHistory } from './history.js';
import { Hosting, clientNames, useSummaries } from './hosting.js';
import { Jobs } from './jobs.js';
import { ObjectName, Problem, Sentence, plain } from './names.js';
import { useObject } from './object-news.js';
import { CONTAINERS } from './object-pages.js';
import { ownFields } from './own-fields.js';
import { PENDING, Pending } from './pending.js';
import { Holders, Waiting } from './people.js';
import { usePermitted } from './permitted.js';
import { html } from './preact.js';
import { Depth } from './queues.js';
import { ActorState } from './state.js';
import { counted, mayCall, timeOfDay } from './words.js';

const SAID_ELSEWHERE = new Set(['name', 'type', 'incarnation', 'operations', 'options', 'facts', 'waiting', 'watching',
  'owner', 'writer', 'left_out', 'overloads', 'node', 'durability', 'deployed_as', 'listeners', 'listeners_of']);
const LONGEST_STATE = 200; // in a fact; all of it is under Contents
const QUEUES = new Set(['queue', 'joinable_queue']);
const OF_QUEUE = ['size', 'dead_letters']; // these have places of their own
const GONE = new Set(['NoSuchObject', 'ObjectGone']);
const MOST_ENDS = 3; // buttons that end sessions

function Details({ about, elsewhere, isData }) {
  const all = Object.entries({ ...about.options, ...about })
    .filter(([key]) => !SAID_ELSEWHERE.has(key) && !elsewhere.includes(key));
  return html`
    <h3>${isData ? 'Details' : 'State'}</h3>
    <dl>${all.map(([key, value]) => html`<dt>${key.replaceAll('_', ' ')}</dt>
      <dd><bdi>${typeof value === 'string' ? value : readableLine(JSON.stringify(value))}</bdi></dd>`)}</dl>`;
}

function partsOf({ fact, parts }, nameOf) {
  return fact === 'state_became' && parts.version === 0
    ? cut(readableLine(compact(ownFields(parse(JSON.stringify(parts.state)), nameOf))), LONGEST_STATE)
    : readableLine(JSON.stringify(parts));
}

function Facts({ facts, nameOf }) {
  return html`
    <h3>Latest facts</h3>
    ${facts.length ? html`<ol class="events">${facts.map(({ number, fact, parts, at }) => html`
      <li key=${number}><time class="soft">${timeOfDay(at, 0)}</time>
        <span class="fact">${fact} <bdi class="soft">${partsOf({ fact, parts }, nameOf)}</bdi></span>
      </li>`)}</ol>`
      : html`<p class="soft">Nothing has changed since you opened this.</p>`}`;
}

function Operations({ operations }) {
  const permitted = operations.filter(({ may }) => may);
  return html`
    <details>
      <summary>${mayCall(operations)}</summary>
      <dl>${permitted.map(({ name, doc }) => html`<dt><code>${name}</code></dt><dd>${doc}</dd>`)}</dl>
    </details>`;
}

function LeftOut({ methods }) {
  return methods.length > 0 && html`
    <details class="left-out">
      <summary>${counted(methods.length, 'method', 'methods')} of its class cannot be called</summary>
      <dl>${methods.map(([signature, reason]) => html`
        <dt class="json">${plain(signature)}</dt><dd>${plain(reason)}</dd>`)}</dl>
    </details>`;
}

/** The host that serves this page may lack the object's class. Then only the names of its operations are known. */
function Calls({ object, may, about, isActor }) {
  const { name, type, operations, built_in: isBuiltIn } = object;
  const lacksClass = !isActor && !isBuiltIn
    && about?.operations?.some(own => !operations.some(known => known.name === own));
  const mayOn = usePermitted([name], lacksClass ? about.operations : [], type);
  const isFirst = one => isBuiltIn && one.name === 'get'; // simple and harmless
  const callable = lacksClass ? about.operations.map(own => ({ name: own, doc: '', parameters: [], signatures: [] }))
    : operations.toSorted((one, other) => isFirst(other) - isFirst(one));
  return html`
    <${Calling} object=${object} operations=${callable} may=${lacksClass ? mayOn(name) : may} isActor=${isActor} />`;
}

export function ObjectPanel({ name, overview, names, me, onClose }) {
  const { object, may, who, about, facts, problem, code } = useObject(name);
  const summary = useSummaries([name]).get(name);
  const runs = who?.holders[0]?.kind === 'operation';
  const mayOn = usePermitted(runs ? [name] : [], [ABORT]);
  const nameOf = clientNames(about, names);
  const queue = overview.queues.find(one => one.name === name);
  const troubles = overview.stuck.filter(({ objects }) => objects.includes(name));
  const showsJobs = object?.type === 'schedule' && may.has('jobs');
  const isActor = object?.incarnation === 0;
  const hasContents = object && !isActor && (!object.built_in || CONTAINERS.has(object.type));
  const isData = isActor || hasContents;
  const isQueue = QUEUES.has(object?.type);
  const own = part => `${part} ${object.incarnation}`; // a later object of this name keeps no rows or forms
  const actions = object ? [
    ...(who?.holders ?? []).filter(({ kind }) => kind !== 'job' && kind !== 'operation')
      .slice(0, MOST_ENDS).map(({ client }) => endSession(client, overview, names, me)),
    ...runs ? [abort(name, mayOn(name))] : [],
    ...about && isQueue ? [pauseQueue(object, about.paused, may)] : [],
    ...about?.dead_letters ? [requeueDeadLetters(object, about.dead_letters, may)] : [],
    drop(object, who?.waits, may),
  ] : [];
  return html`
    <${Dialog} kind="panel" onClose=${onClose}>
      <div class="head"><div><h2 id="panel-title"><${ObjectName} name=${name} /></h2>
        <p class="soft">${object?.type}</p></div>
        <button class="act close" aria-label="Close" onClick=${onClose}>✕</button></div>
      ${troubles.map(({ text, clients, objects }) => html`
        <p class="alarm"><${Sentence} text=${text} clients=${clients.map(client => names.get(client))}
          objects=${objects} /></p>`)}
      ${GONE.has(code) ? html`<p class="gone soft" role="status">No object has this name now.</p>`
        : html`<${Problem} text=${problem} />`}
      ${object && html`<${Hosting} summary=${summary} about=${about} overview=${overview} nameOf=${nameOf} />`}
      ${object && queue && html`<div class=${queue.state}><${Depth} queue=${queue} height=${90} /></div>`}
      ${isQueue && about?.dead_letters !== 0 && html`<${DeadLetters} key=${own('letters')} queue=${object} may=${may}
        about=${about} time=${overview.time} />`}
      ${showsJobs && html`<${Jobs} key=${own('jobs')} schedule=${object} may=${may} time=${overview.time} />`}
      ${(isActor || !object && problem && name.includes('/')) // a state needs no class
        && html`<${ActorState} name=${name} isSure=${isActor} isPerKey=${summary?.kind === 'per_key'} />`}
      ${isActor && about && html`<${Pending} name=${name} about=${about} time=${overview.time} />`}
      ${hasContents && html`<${Contents} key=${own('contents')} object=${object} may=${may} about=${about}
        time=${overview.time} nameOf=${nameOf} />`}
      ${isData && html`<${Calls} key=${own('calls')} object=${object} may=${may} about=${about} isActor=${isActor} />`}
      ${who && !showsJobs && (who.held > 0 || !queue && !isData)
        && html`<${Holders} who=${who} clients=${overview.clients} />`}
      ${who && (who.waits > 0 || !isData) && html`<${Waiting} who=${who} />`}
      ${about && html`<${Details} about=${about} isData=${isData}
        elsewhere=${isActor ? PENDING : isQueue ? OF_QUEUE : []} />`}
      ${isActor && may.has('facts') && html`<${ActorHistory} name=${name} />`}
      ${may?.has('facts') && html`<${Facts} facts=${facts} nameOf=${nameOf} />`}
      ${object && html`<${Operations} operations=${object.operations} />`}
      <${LeftOut} methods=${Object.entries(about?.left_out ?? {})} />
      <div class="foot"><${Acts} actions=${actions} /></div>
    <//>`;
}
