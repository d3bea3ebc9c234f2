/** What objects have dropped, or have failed to do by themselves, in the last day. */
import { COLUMNS } from './labels.js';
import { html } from './preact.js';
import { ObjectName, objectAddress, plain } from './names.js';
import { duration, number } from './words.js';

/** @param {{loss: {object: string, outcome: string, what: string, count: number, ago_ms: number, latest: string}}} _ */
function Loss({ loss: { object, outcome, what, count, ago_ms: agoMs, latest } }) {
  return html`
    <tbody>
      <tr>
        <td class="main"><a href=${objectAddress(object)}><${ObjectName} name=${object} /></a></td>
        <td>${outcome} ${what}</td>
        <td class="number"><span class="alarm">${number(count)}</span></td>
      </tr>
      <tr class="remark"><td colspan="3"><b>${duration(agoMs)} ago:</b> <bdi>${plain(latest)}</bdi></td></tr>
    </tbody>`;
}

/** @param {{overview: {losses: object[]}}} _ */
export function Losses({ overview: { losses } }) {
  return losses.length > 0 && html`
    <section class="losses">
      <header><h2>Dropped and failed</h2><span class="soft">in the last day, the latest first</span></header>
      <table>
        <thead><tr><th>${COLUMNS.object}</th><th>${COLUMNS.what}</th>
          <th class="number">${COLUMNS.count}</th></tr></thead>
        ${losses.map(loss => html`<${Loss} key=${[loss.object, loss.outcome, loss.what].join()} loss=${loss} />`)}
      </table>
    </section>`;
}
