/** One client: where it is, and what it holds and waits for. */
import { Acts } from './act.js';
import { endSession } from './actions.js';
import { Offers } from './clients.js';
import { Dialog } from './dialog.js';
import { get } from './host.js';
import { Name, ObjectName, calledOr, objectAddress } from './names.js';
import { html, useEffect, useState } from './preact.js';
import { duration, number } from './words.js';

function Objects({ title, held }) {
  return held.length > 0 && html`
    <h3>${title}</h3>
    <ul class="people">${held.map(({ name, type }) => html`
      <li key=${name}><a href=${objectAddress(name)}><${ObjectName} name=${name} /></a>
        <span class="soft">${type}</span></li>`)}
    </ul>`;
}

/** The overview has only the most telling clients, so this asks for others. */
function useClient(id, { clients, time }) {
  const [found, setFound] = useState(null);
  const told = clients.find(one => one.client === id);
  useEffect(() => {
    if (!told) {
      get(`api/clients?${new URLSearchParams({ prefix: id })}`)
        .then(page => setFound(page.clients.find(one => one.client === id)), () => setFound(null));
    }
  }, [time]);
  return told ?? found;
}

export function ClientPanel({ client, overview, names, me, onClose }) {
  const about = useClient(client, overview);
  const name = calledOr(about?.name ?? names.get(client), client);
  const has = people => people.some(one => one.client === client);
  return html`
    <${Dialog} kind="panel" onClose=${onClose}>
      <div class="head"><div><h2 id="panel-title"><${Name} text=${name} /></h2>
        <p class="soft">client ${client}</p></div>
        <button class="act close" aria-label="Close" onClick=${onClose}>✕</button></div>
      ${about === undefined && html`<p class="alarm">This client is gone.</p>`}
      ${about?.worker && html`<p class="messages"><${Offers} worker=${about.worker} /></p>`}
      ${about && html`<dl>
        <dt>Address</dt><dd><bdi>${about.address}</bdi></dd>
        <dt>Language</dt><dd><bdi>${about.language || 'unknown'}</bdi></dd>
        <dt>User</dt><dd><bdi>${about.user || 'shared key'}</bdi></dd>
        <dt>Connected</dt><dd>for ${duration(about.connected_ms)}</dd>
        <dt>Last call</dt><dd>${duration(about.silent_ms)} ago</dd>
        <dt>Calls</dt><dd>${number(about.calls)}</dd>
        <dt>Holds</dt><dd>${number(about.holds)}</dd>
        <dt>Waits</dt><dd>${number(about.waits)}</dd>
      </dl>`}
      <${Objects} title="Holds" held=${overview.held.filter(({ who }) => has(who.holders))} />
      <${Objects} title="Waits for" held=${overview.held.filter(({ who }) => has(who.waiting))} />
      ${about && html`<div class="foot">
        <${Acts} actions=${[endSession(client, overview, new Map([[client, name]]), me)]} /></div>`}
    <//>`;
}
