/** Objects and clients whose names begin with a text. */
import { ClientTable } from './clients.js';
import { get } from './host.js';
import { html, useEffect, useState } from './preact.js';
import { ObjectTable } from './objects.js';
import { StateSearch } from './search.js';

const MOST = 50;
const PAUSE_MS = 150; // while somebody types

function useFound(kind, text) {
  const [found, setFound] = useState({ [kind]: [] });
  useEffect(() => {
    let outdated = false;
    const show = answer => outdated || setFound(answer);
    const timer = setTimeout(() => {
      get(`api/${kind}?${new URLSearchParams({ prefix: text, limit: MOST })}`)
        .then(show, error => show({ [kind]: [], problem: error.message }));
    }, PAUSE_MS);
    return () => {
      outdated = true;
      clearTimeout(timer);
    };
  }, [text]);
  return found;
}

export function Found({ text, query, overview }) {
  const { objects, next: moreObjects, problem: objectsProblem } = useFound('objects', text);
  const { clients, next: moreClients, problem: clientsProblem } = useFound('clients', text);
  const ofActors = [...overview.actors, ...objects].some(({ type }) => text.startsWith(`${type}/`));
  return html`
    <div class="columns">
      ${ofActors && html`<${StateSearch} key=${text} prefix=${text} query=${query} time=${overview.time} />`}
      <section aria-live="polite">
        <header><h2>Clients</h2><span class="soft">${moreClients ? `the first ${clients.length}` : ''}</span></header>
        ${clients.length ? html`<${ClientTable} clients=${clients} />`
          : html`<p class="none soft">${clientsProblem ?? 'No name begins like this.'}</p>`}
      </section>
      <section class="found" aria-live="polite">
        <header><h2>Objects</h2><span class="soft">${moreObjects ? `the first ${objects.length}` : ''}</span></header>
        ${objects.length ? html`<${ObjectTable} objects=${objects} overview=${overview} />`
          : html`<p class="none soft">${objectsProblem ?? 'No name begins like this.'}</p>`}
      </section>
    </div>`;
}
