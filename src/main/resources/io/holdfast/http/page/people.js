/** Who holds an object, and who waits for it. */
import { html } from './preact.js';
import { Name, calledOr, clientAddress, told } from './names.js';
import { counted, duration, number } from './words.js';

function Client({ client, name }) {
  if (!client && name) {
    return html`<${Name} text=${told(name)} />`; // such as a job of a schedule
  }
  return html`<a href=${clientAddress(client)}><${Name} text=${calledOr(name, client)} /></a>`;
}

function details({ holder, kind, shares, lease_left_ms: lease, token, silent_ms: silent }, address) {
  return kind === 'operation' ? 'the operation that it runs' : [
    address && `from ${address}`,
    holder,
    silent !== null && `last call ${duration(silent)} ago`,
    kind === 'job' ? `runs in ${duration(lease)}`
      : lease === null ? 'no lease' : `lease for another ${duration(lease)}`,
    kind === 'read' || kind === 'write' ? `to ${kind}` : null,
    shares > 1 && counted(shares, 'permit', 'permits'),
    token && `token ${token}`,
  ].filter(part => part).join(', ');
}

export function Holders({ who: { holders, held }, clients }) {
  const address = client => clients.find(one => one.client === client)?.address;
  return html`
    <h3>Held by</h3>
    <ul class="people">${holders.map(holder => html`
      <li key=${holder.client}><${Client} ...${holder} /><span class="soft">${duration(holder.held_ms)}</span>
        <small class="soft"><bdi>${details(holder, address(holder.client))}</bdi></small></li>`)}
      ${held > holders.length && html`<li class="soft">${number(held - holders.length)} more</li>`}
      ${!held && html`<li class="soft">Nobody</li>`}
    </ul>`;
}

export function Waiting({ who: { waiting, waits } }) {
  return html`
    <h3>Waiting</h3>
    <ol class="people">${waiting.map(one => html`
      <li key=${one.place}><span><${Client} ...${one} /> <small class="soft">${one.operation}${
        one.left_ms ? `, gives up in ${duration(one.left_ms)}` : ''}</small></span>
        <span class="soft">${duration(one.waited_ms)}</span></li>`)}
    </ol>
    ${waits > waiting.length && html`<p class="soft">${number(waits - waiting.length)} more</p>`}
    ${!waits && html`<p class="soft">Nobody</p>`}`;
}
