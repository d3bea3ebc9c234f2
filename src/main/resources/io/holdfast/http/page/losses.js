/** What objects have dropped, or have failed to do by themselves, in the last day. */
import { COLUMNS } from './labels.js';
import { html } from './preact.js';
import { ObjectName, objectAddress, told } from './names.js';
import { duration, number } from './words.js';

/** What a loss is of, if its object was in the memory of a node that has left. */
export const WITH_NODE = 'objects with their node';

/** Whether the finding is that of the node with which the object was lost, as in `LostNode.tells`. */
const tells = ({ lost = [] }, { what, object }) => what === WITH_NODE && lost.includes(object);

/** The objects of one node share a row, which is shown when the node's finding is over. */
function rowsOf(losses, stuck) {
  const rows = new Map();
  for (const loss of losses.filter(one => !stuck.some(finding => tells(finding, one)))) {
    const key = loss.what === WITH_NODE ? loss.latest : [loss.object, loss.outcome, loss.what].join();
    rows.set(key, [...rows.get(key) ?? [], loss]);
  }
  return [...rows];
}

/**
 * @param {{all: {object: string, outcome: string, what: string, count: number, ago_ms: number, latest: string}[]}} _
 */
function Loss({ all }) {
  const [{ outcome, what, count, ago_ms: agoMs, latest }] = all;
  return html`
    <tbody>
      <tr>
        <td class="main">${all.map(({ object }, at) => html`${at > 0 && ', '}
          <a href=${objectAddress(object)}><${ObjectName} name=${object} /></a>`)}</td>
        <td>${outcome} ${what}</td>
        <td class="number"><span class="alarm">${what !== WITH_NODE && number(count)}</span></td>
      </tr>
      <tr class="remark"><td colspan="3"><b>${duration(agoMs)} ago:</b> <bdi>${told(latest)}</bdi></td></tr>
    </tbody>`;
}

/** @param {{overview: {losses: object[], stuck: object[]}}} _ */
export function Losses({ overview: { losses, stuck } }) {
  const rows = rowsOf(losses, stuck);
  return rows.length > 0 && html`
    <section class="losses">
      <header><h2>Dropped and failed</h2><span class="soft">in the last day, the latest first</span></header>
      <table>
        <thead><tr><th>${COLUMNS.object}</th><th>${COLUMNS.what}</th>
          <th class="number">${COLUMNS.count}</th></tr></thead>
        ${rows.map(([key, all]) => html`<${Loss} key=${key} all=${all} />`)}
      </table>
    </section>`;
}
