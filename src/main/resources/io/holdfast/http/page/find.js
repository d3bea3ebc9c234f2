/** Objects and clients whose names begin with a text, and the objects of any type whose keys do. */
import { ClientTable } from './clients.js';
import { callHost } from './host.js';
import { LONGEST_NAME, hasKey, keyTypes, prefixesOf } from './keys.js';
import { told } from './names.js';
import { objectsBeginning } from './object-pages.js';
import { ObjectTable } from './objects.js';
import { usePages } from './paging.js';
import { html, useEffect, useState } from './preact.js';
import { StateSearch } from './search.js';

const PAGE = 50;
const PAUSE_MS = 150; // while somebody types
const REFRESH_MS = 3000; // each listing asks all hosts

function useSettled(text) {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return settled;
}

function Matches({ title, kind, none, read, table }) {
  const { rows, problem, isFirst, hasMore, buttons } = usePages(read, '',
    { version: keyTypes.size, everyMs: REFRESH_MS });
  return html`
    <section class=${kind}>
      <header><h2>${title}</h2><span class="soft" role="status">${rows?.length > 0
        && `${rows.length}${hasMore ? ', and more' : ''}`}</span></header>
      ${rows?.length > 0 && table(rows)}
      ${(problem || rows?.length === 0) && html`<p class="none soft" role="status">${problem ? told(problem)
        : hasMore ? 'Nothing so far. Next searches further.' : isFirst ? none : 'There is no more.'}</p>`}
      ${buttons}
    </section>`;
}

export function Found({ text: typed, query, overview }) {
  const text = useSettled(typed).slice(0, LONGEST_NAME + 1);
  const clients = after => callHost('clients', { prefix: text, after, limit: PAGE })
    .then(page => ({ rows: page.clients, next: page.next }));
  return html`
    <div class="columns">
      ${hasKey(typed) && html`<${StateSearch} key=${typed} typed=${typed} query=${query} />`}
      <${Matches} key="clients ${text}" title="Clients" kind="found-clients" none="No name begins like this."
        read=${clients} table=${rows => html`<${ClientTable} clients=${rows} />`} />
      <${Matches} key="objects ${text}" title="Objects" kind="found" none="No name or key begins like this."
        read=${after => objectsBeginning(prefixesOf(text), after, PAGE)}
        table=${rows => html`<${ObjectTable} objects=${rows} overview=${overview} />`} />
    </div>`;
}
