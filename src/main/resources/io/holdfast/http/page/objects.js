/** The named objects that are not actors, a page at a time. */
import { ObjectName, objectAddress, plain } from './names.js';
import { objectsAfter } from './object-pages.js';
import { usePages } from './paging.js';
import { html } from './preact.js';

const REFRESH_MS = 5000; // each listing asks all hosts

/** @param {{objects: {name: string, type: string}[]}} _ */
export function ObjectTable({ objects }) {
  return html`
    <table>
      <thead><tr><th>Name</th><th>Type</th></tr></thead>
      <tbody>${objects.map(({ name, type }) => html`
        <tr key=${name}><td class="main"><a href=${objectAddress(name)}><${ObjectName} name=${name} /></a></td>
          <td class="soft">${type}</td></tr>`)}</tbody>
    </table>`;
}

/** @param {{overview: {actors: {type: string}[], time: number}}} _ */
export function Objects({ overview: { actors, time } }) {
  const { rows, problem, buttons } = usePages(after => objectsAfter(after, actors.map(({ type }) => type)), '',
    Math.floor(time / REFRESH_MS));
  return html`
    <section class="objects">
      <header><h2>Objects</h2><span class="soft">by name</span></header>
      ${rows?.length > 0 && html`<${ObjectTable} objects=${rows} />`}
      ${rows?.length === 0 && html`<p class="none soft">There are no named objects to show.</p>`}
      ${problem && html`<p class="none soft">${plain(problem)}</p>`}
      ${buttons}
    </section>`;
}
