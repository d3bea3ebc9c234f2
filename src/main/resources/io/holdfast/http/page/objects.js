/** The named objects, a page at a time. All keys of a type share one row. */
import { Kind, useSummaries } from './hosting.js';
import { keyTypes } from './keys.js';
import { Name, ObjectName, findAddress, objectAddress, told } from './names.js';
import { objectsAfter } from './object-pages.js';
import { usePages } from './paging.js';
import { html } from './preact.js';
import { addressesOf, sizeOf } from './summaries.js';
import { counted, figure } from './words.js';

const REFRESH_MS = 5000; // each listing asks all hosts

function Row({ name, type, host, summary, nodes }) {
  const isType = name === `${type}/`;
  const addresses = addressesOf(summary?.nodes ?? (isType ? [] : [host]), nodes);
  return html`
    <tr>
      <td class="main">
        ${isType ? html`<a href=${findAddress(name)}><${Name} text=${`${name}*`} /></a>`
          : html`<a href=${objectAddress(name)}><${ObjectName} name=${name} /></a>`}</td>
      <td class="type wide soft"><bdi>${type}</bdi></td>
      <td>${summary && html`<${Kind} summary=${summary} />`}</td>
      <td class="wide soft" title=${addresses.join(', ')}>
        ${addresses.length > 1 ? counted(addresses.length, 'node', 'nodes') : addresses[0]}</td>
      <td class="number wide">${summary && sizeOf(summary)}</td>
      <td class="number">${summary?.rate !== undefined && figure(summary.rate)}</td>
    </tr>`;
}

/** @param {{objects: {name: string, type: string, host: string}[], overview: {nodes: object[]}}} _ */
export function ObjectTable({ objects, overview: { nodes } }) {
  const summaries = useSummaries(objects.map(({ name }) => name));
  return html`
    <table>
      <thead><tr><th>Name</th><th class="wide">Type</th><th>Kind</th><th class="wide">Node</th>
        <th class="number wide">Size</th><th class="number">Calls/s</th></tr></thead>
      <tbody>${objects.map(one => html`
        <${Row} key=${one.name} ...${one} summary=${summaries.get(one.name)} nodes=${nodes} />`)}</tbody>
    </table>`;
}

/** @param {{overview: {nodes: object[]}}} _ */
export function Objects({ overview }) {
  const { nodes } = overview;
  const leader = nodes.find(({ owner }) => owner)?.id; // without one, a listing lacks the stored objects
  const { rows, problem, buttons } = usePages(after => objectsAfter(after, [...keyTypes]), '',
    { version: [leader, nodes.length].join(), everyMs: REFRESH_MS });
  return html`
    <section class="objects">
      <header><h2>Objects</h2><span class="soft">by name</span></header>
      ${rows?.length > 0 && html`<${ObjectTable} objects=${rows} overview=${overview} />`}
      ${rows?.length === 0 && leader && html`<p class="none soft">There are no named objects to show.</p>`}
      ${!leader && html`<p class="none soft">Some objects are not listed until the cluster has a leader.</p>`}
      ${problem && html`<p class="none soft">${told(problem)}</p>`}
      ${buttons}
    </section>`;
}
