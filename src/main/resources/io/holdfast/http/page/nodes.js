/** The hosts of a cluster, and what happened lately. */
import { html } from './preact.js';
import { Name, told } from './names.js';
import { number, timeOfDay } from './words.js';

function Load({ share }) {
  return html`<span class="load"><span style=${{ width: `${100 * Math.min(share, 1)}%` }}></span></span>
    ${Math.round(100 * share)} %`;
}

export function Nodes({ overview: { nodes } }) {
  return html`
    <section>
      <header><h2>${nodes.length === 1 ? 'Host' : 'Hosts'}</h2></header>
      <table>
        <thead><tr><th>Name</th><th class="number">Memory</th>
          <th class="number">Event loop delay</th></tr></thead>
        <tbody>${nodes.map(({ id, address, memory, lag_ms, ready, why }) => html`
          <tr key=${id}>
            <td class="main"><${Name} text=${address || location.host} />
              ${!ready && html`<span class="alarm">${why}</span>`}</td>
            <td class="number"><${Load} share=${memory} /></td>
            <td class="number">${number(lag_ms)} ms</td>
          </tr>`)}
        </tbody>
      </table>
    </section>`;
}

export function Events({ overview: { lately, time } }) {
  return html`
    <section>
      <header><h2>Recent events</h2></header>
      ${lately.length ? html`<ol class="events">${lately.map(({ ago_ms, text }) => html`
        <li><time class="soft">${timeOfDay(time, ago_ms)}</time> <bdi>${told(text)}</bdi></li>`)}</ol>`
        : html`<p class="none soft">Nothing worth mentioning.</p>`}
    </section>`;
}
