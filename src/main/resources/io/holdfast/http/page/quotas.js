/** Who uses how much of their quota. */
import { html } from './preact.js';
import { Name } from './names.js';
import { figure } from './words.js';

const size = bytes => figure(bytes).replace('B', 'G'); // a billion bytes

function Amount({ amount: { used, limit }, words = figure }) {
  return html`
    <td class="number"><span class=${limit !== null && used >= limit ? 'alarm' : ''}>${words(used)}</span>
      ${limit !== null && html`<span class="soft"> of ${words(limit)}</span>`}</td>`;
}

export function Quotas({ overview: { quotas } }) {
  return quotas.length > 0 && html`
    <section class="quotas">
      <header><h2>Quotas</h2><span class="soft">the fullest first</span></header>
      <table>
        <thead><tr><th>Of</th><th class="number">Objects</th><th class="number">Items</th>
          <th class="number">Bytes</th></tr></thead>
        <tbody>${quotas.map(({ quota, objects, items, bytes }) => html`
          <tr key=${quota}>
            <td class="main"><${Name} text=${quota} /></td>
            <${Amount} amount=${objects} /><${Amount} amount=${items} /><${Amount} amount=${bytes} words=${size} />
          </tr>`)}
        </tbody>
      </table>
    </section>`;
}
