/** What is stuck: a sentence each, and what can be done about it. */
import { Act, Missing } from './act.js';
import { abort, endSession } from './actions.js';
import { html } from './preact.js';
import { Name, ObjectName, Sentence, calledOr, objectAddress } from './names.js';
import { reasonOf } from './reasons.js';
import { duration } from './words.js';

const LABELS = {
  deadlock: 'deadlock',
  perhaps_deadlock: 'perhaps a deadlock',
  silent_holder: 'silent holder',
  no_taker: 'nobody takes',
  full: 'full',
  dead_letters: 'dead letters',
  missing_party: 'somebody is missing',
  refuses_writes: 'no writes',
  actor_hangs: 'hangs',
  actors_wait: 'not delivered',
  actors_failed: 'since it failed',
  disk: 'disk',
  backup: 'late',
  no_class: 'no class',
  partitions_stopped: 'stopped',
  dropped: 'since it dropped',
  failed: 'since it failed',
};
/** What stands in the place of objects, if there are none to name. */
const SUBJECTS = {
  actors_wait: 'Actors', actors_failed: 'Actors', no_class: 'Classes', refuses_writes: 'Host',
  partitions_stopped: 'Partitions', disk: 'Host', backup: 'Backup',
};
const UNTIMED = new Set(['no_class', 'disk']);
const HOLDERS = new Set(['deadlock', 'perhaps_deadlock', 'silent_holder']);
const MOST = 4; // buttons in one row

function remedies({ objects, clients }, reason, overview, names, me) {
  if (reason === 'actor_hangs' || reason === 'deadlock' && !clients.length) {
    return [abort(objects[0])];
  }
  return HOLDERS.has(reason) ? clients.slice(0, MOST).map(client => endSession(client, overview, names, me)) : [];
}

/** Where to look for the processes that are to blame. */
function Addresses({ clients }) {
  const known = clients.filter(({ address }) => address);
  return known.length > 0 && html`<p class="soft">${known.map(({ client, name, language, address }, at) => html`
    ${at > 0 && ', '}<${Name} text=${calledOr(name, client)} /> is ${language || 'a client'} at
    ${' '}<bdi>${address}</bdi>`)}</p>`;
}

export function Stuck({ overview, names, me }) {
  if (!overview.stuck.length) {
    return null;
  }
  const reasons = overview.stuck.map(trouble => reasonOf(trouble, overview));
  const actions = overview.stuck.map((trouble, at) => remedies(trouble, reasons[at], overview, names, me));
  return html`
    <section aria-label="What is stuck, and why">
      <ul class="reasons">${overview.stuck.map((trouble, at) => html`
        <li class="stuck" key=${reasons[at] + (trouble.reason === 'dead_letters' ? at : trouble.objects.join() || at)}>
          <div class="which">${trouble.objects.map(name => html`
            <a href=${objectAddress(name)}><${ObjectName} name=${name} /></a>`)}
            ${SUBJECTS[reasons[at]] && html`<b>${SUBJECTS[reasons[at]]}</b>`}
          </div>
          <div class="why">
            <p><${Sentence} text=${trouble.text} clients=${trouble.clients.map(client => names.get(client))}
              objects=${trouble.objects} /></p>
            <${Addresses} clients=${overview.clients.filter(({ client }) => trouble.clients.includes(client))} />
            ${actions[at].map(action => html`<${Act} action=${action} />`)}
          </div>
          <div class="since">${!UNTIMED.has(reasons[at]) && html`<b>${duration(trouble.since_ms)}</b>`}
            <span class="soft">${LABELS[reasons[at]]}</span></div>
        </li>`)}
      </ul>
      <${Missing} actions=${actions.flat()} />
    </section>`;
}
