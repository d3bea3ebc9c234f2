/** Clients: who they are, and whether they still talk to the host. */
import { html } from './preact.js';
import { Name, calledOr, clientAddress, plain } from './names.js';
import { counted, number, roughly } from './words.js';

/** A worker has a connection for each of its threads, and the overview has one row for them all. */
export function Offers({ worker: { name, offers, more, connections } }) {
  const all = [...offers, ...more ? [`${number(more)} more`] : []].join(', ') || 'nothing';
  return html`Worker <${Name} text=${name} /> with ${counted(connections, 'connection', 'connections')} offers${' '}
    <bdi>${plain(all)}</bdi>`;
}

export function ClientTable({ clients }) {
  return html`
    <table>
      <thead><tr>
        <th>Name</th><th class="wide">Language</th><th class="wide">Address</th><th class="number">Calls</th>
        <th class="number">Last call</th><th class="number">Holds</th><th class="number">Waits</th>
      </tr></thead>
      <tbody>${clients.map(({ client, name, language, address, calls, silent_ms, holds, waits, worker }) => html`
        <tr key=${client}>
          <td class="main"><a href=${clientAddress(client)}><${Name} text=${calledOr(name, client)} /></a></td>
          <td class="wide soft"><bdi>${language}</bdi></td>
          <td class="wide soft"><bdi>${address}</bdi></td>
          <td class="number">${number(calls)}</td>
          <td class="number soft">${roughly(silent_ms)} ago</td>
          <td class="number">${number(holds)}</td>
          <td class="number">${number(waits)}</td>
        </tr>
        ${worker && html`<tr class="remark worker"><td colspan="7"><${Offers} worker=${worker} /></td></tr>`}`)}
      </tbody>
    </table>`;
}

export function Clients({ overview: { clients, clients_total: total } }) {
  return html`
    <section>
      <header><h2>Clients</h2>
        ${total > clients.length && html`<a class="soft" href="#find/">All ${number(total)}</a>`}</header>
      ${clients.length ? html`<${ClientTable} clients=${clients} />`
        : html`<p class="none soft">No client is connected.</p>`}
    </section>`;
}
