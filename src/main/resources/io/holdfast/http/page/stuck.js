/** What is stuck: a sentence each, and what can be done about it. */
import { Act, Missing } from './act.js';
import { ABORT, abort, endSession } from './actions.js';
import { html } from './preact.js';
import { Name, ObjectName, Sentence, calledOr, objectAddress } from './names.js';
import { usePermitted } from './permitted.js';
import { findingOf } from './reasons.js';
import { duration } from './words.js';

const HOLDERS = new Set(['deadlock', 'perhaps_deadlock', 'silent_holder']);
const MOST = 4; // buttons in one row

function hangs(trouble) {
  const { kind } = findingOf(trouble);
  return kind === 'actor_hangs' || kind === 'method_hangs' || kind === 'deadlock' && !trouble.clients.length;
}

function endings({ clients }, kind, overview, names, me) {
  return HOLDERS.has(kind) ? clients.slice(0, MOST).map(client => endSession(client, overview, names, me)) : [];
}

/** Where to look for the processes that are to blame. */
function Addresses({ clients }) {
  const known = clients.filter(({ address }) => address);
  return known.length > 0 && html`<p class="soft">${known.map(({ client, name, language, address }, at) => html`
    ${at > 0 && ', '}<${Name} text=${calledOr(name, client)} /> is ${language || 'a client'} at
    ${' '}<bdi>${address}</bdi>`)}</p>`;
}

/** @param {{finding: {label: string, age: string}, ms: number}} _ */
function Since({ finding: { label, age }, ms }) {
  return html`
    <div class="since">${age !== 'none' && html`<b>${duration(ms)}${age === 'ago' && ' ago'}</b>`}
      <span class="soft">${label}</span></div>`;
}

export function Stuck({ overview, names, me }) {
  const mayOn = usePermitted(overview.stuck.filter(hangs).map(({ objects }) => objects[0]), [ABORT]);
  if (!overview.stuck.length) {
    return null;
  }
  const findings = overview.stuck.map(findingOf);
  const actions = overview.stuck.map((trouble, at) => hangs(trouble)
    ? [abort(trouble.objects[0], mayOn(trouble.objects[0]))]
    : endings(trouble, findings[at].kind, overview, names, me));
  return html`
    <section aria-label="What is stuck, and why">
      <ul class="reasons">${overview.stuck.map((trouble, at) => html`
        <li class="stuck"
            key=${findings[at].kind + (trouble.reason === 'dead_letters' ? at : trouble.objects.join() || at)}>
          <div class="which">${trouble.objects.map(name => html`
            <a href=${objectAddress(name)}><${ObjectName} name=${name} /></a>`)}
            ${findings[at].subject && html`<b>${findings[at].subject}</b>`}
          </div>
          <div class="why">
            <p><${Sentence} text=${trouble.text} clients=${trouble.clients.map(client => names.get(client))}
              objects=${trouble.objects} /></p>
            <${Addresses} clients=${overview.clients.filter(({ client }) => trouble.clients.includes(client))} />
            ${actions[at].map(action => html`<${Act} action=${action} />`)}
          </div>
          <${Since} finding=${findings[at]} ms=${trouble.since_ms} />
        </li>`)}
      </ul>
      <${Missing} actions=${actions.flat()} />
    </section>`;
}
