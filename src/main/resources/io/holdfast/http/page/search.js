/** Finds objects by their states. The host reads a page only when it is asked, so a search ends with this view. */
import { lookFor } from './address.js';
import { useAnswer } from './asking.js';
import { cut, parse, readable } from './exact.js';
import { exactly } from './host.js';
import { useSummaries } from './hosting.js';
import { asName } from './keys.js';
import { ObjectName, objectAddress, plain, told } from './names.js';
import { OF_FIELDS, ownFields } from './own-fields.js';
import { html, useEffect, useMemo, useRef, useState } from './preact.js';
import { counted } from './words.js';

const PAGE = 50;
const LONGEST_CELL = 60;
const REFRESH_MS = 3000;
const REST = 20; // a search may read every state, so it repeats only after so many times its duration

/** Splits at each "and" that is not in quotes. */
const conditionsIn = text => text.replace(/("(?:[^"\\]|\\.)*")|\s+and\s+/gi, (all, quoted) => quoted ?? '\n')
  .split('\n').map(condition => condition.trim()).filter(condition => condition);

/** Lists and records have no order, and a path cannot have every name. */
const isSortable = (name, found) => /^[\p{L}\d_]+$/u.test(name)
  && !found.some(({ cells }) => /^[[{]/.test(cells.get(name) ?? ''));

const isNumeric = (name, found) => found.every(({ cells }) => /^(-?[\d.]+|null)$/.test(cells.get(name) ?? 'null'));

function rowOf(stored, isPerKey) {
  const state = isPerKey && stored.get('version') === OF_FIELDS ? ownFields(stored.get('state')) : stored.get('state');
  return { actor: JSON.parse(stored.get('actor')),
    cells: new Map([...state].map(([name, value]) => [name, cut(readable(value), LONGEST_CELL)])) };
}

/** Without an order, the host stops at the first matches. With one, it needs an index or reads every state. */
async function pageOf(prefix, { where, order }, after, limit) {
  const args = { prefix, where, after, limit, ...order && { order_by: [order] } };
  return parse(await exactly('POST', `api/host/${order ? 'search_states' : 'actor_states'}`, JSON.stringify(args)))
    .get('result');
}

function costOf(page) {
  const index = page.get('index').map(path => plain(JSON.parse(path))).join(', ');
  return `${counted(Number(page.get('read')), 'state', 'states')} read ${
    index ? `by the index (${index})` : 'without an index'}`;
}

/** @param {?{where: string[], order: ?string, after: string}} asked null for no search */
function useSearch(prefix, asked) {
  const search = async (before, show) => {
    const isRepeat = before.asked === asked && !before.runs; // then the results stay until there are new ones
    let known = { asked, found: [], next: asked.after, order: asked.order, runs: true };
    // A clicked heading keeps the focus.
    let isWanted = isRepeat || show({ ...known, ...asked.order && before, asked, problem: null, runs: true });
    while (isWanted && known.runs) {
      const page = await pageOf(prefix, asked, known.next, PAGE - known.found.length);
      const [found, next] = [[...known.found, ...page.get('states')], JSON.parse(page.get('next'))];
      known = { ...known, found, next, runs: next !== null && found.length < PAGE, cost: asked.order && costOf(page) };
      isWanted = show(isRepeat ? before : known);
    }
    return known;
  };
  const known = useAnswer(async (before, show) => asked ? search(before, show) : {}, [asked],
    tookMs => Math.max(REFRESH_MS, REST * tookMs));
  return asked && known;
}

function Heading({ name, found, order, onSort }) {
  const direction = { [name]: 'ascending', [`-${name}`]: 'descending' }[order ?? ''];
  return html`
    <th aria-sort=${direction} class=${isNumeric(name, found) ? 'number' : ''}>${isSortable(name, found) ? html`
      <button onClick=${() => onSort(order === name ? `-${name}` : name)}>${name}<span aria-hidden="true">${
        { ascending: '↑', descending: '↓' }[direction] ?? '↕'}</span></button>` : plain(name)}</th>`;
}

function Results({ found, order, onSort }) {
  const names = [...new Set(found.flatMap(({ cells }) => [...cells.keys()]))];
  const numeric = names.filter(name => isNumeric(name, found));
  return html`
    <div class="results" tabindex="0" role="group" aria-label="Matches"><table>
      <thead><tr><th>Name</th>${names.map(name =>
        html`<${Heading} key=${name} ...${{ name, found, order, onSort }} />`)}</tr></thead>
      <tbody>${found.map(({ actor, cells }) => html`
        <tr key=${actor}><td class="main"><a href=${objectAddress(actor)}><${ObjectName} name=${actor} /></a></td>
          ${names.map(name => html`<td class=${numeric.includes(name) ? 'number' : ''}>${cells.get(name)}</td>`)}
        </tr>`)}</tbody></table></div>`;
}

/** The first page of the search that the query of an address describes. */
function askedBy(query) {
  const parts = new URLSearchParams(query);
  const text = parts.get('where');
  return query ? { query, text, where: conditionsIn(text), order: parts.get('order'), after: '' } : null;
}

/** @param {{typed: string, query: ?string}} _ the user has typed TYPE/, and perhaps how the keys begin */
export function StateSearch({ typed, query }) {
  const prefix = asName(typed);
  const [asked, setAsked] = useState(() => askedBy(query));
  const [text, setText] = useState(asked?.text ?? '');
  const shown = useRef(query);
  useEffect(() => {
    if (query !== shown.current) { // by a link, or by the browser's history
      shown.current = query;
      setAsked(askedBy(query));
      setText(askedBy(query)?.text ?? '');
    }
  }, [query]);
  const ask = parts => {
    shown.current = String(new URLSearchParams(parts));
    setAsked(askedBy(shown.current));
    lookFor('find', typed, shown.current);
  };
  const { found, next, runs, problem, order, cost } = useSearch(prefix, asked) ?? {};
  const type = prefix.replace(/\/.*/s, '/');
  const isPerKey = useSummaries([type]).get(type)?.kind === 'per_key';
  const rows = useMemo(() => found?.map(one => rowOf(one, isPerKey)), [found, isPerKey]);
  const onSubmit = event => {
    event.preventDefault();
    ask({ where: text });
  };
  const count = found && counted(found.length, 'match', 'matches');
  const status = cost ? `${count}${next ? ', and more' : ''}; ${cost}` : `${count}${next ? ', and perhaps more' : ''}`;
  return html`
    <section class="search">
      <header><h2>Search by state</h2><span class="soft" role="status">${found && !problem
        && (!runs ? status : asked.order ? 'sorting' : `searching, ${count} so far`)}</span></header>
      <form class="fields" onSubmit=${onSubmit}>
        <input aria-label="Conditions" placeholder="status=PAYING and total>=100" spellcheck=${false} value=${text}
          onInput=${({ target }) => setText(target.value)} />
        <button class="act">Search</button>
        ${runs && html`<button type="button" class="act" onClick=${() => setAsked(null)}>Stop</button>`}
        ${next && !runs && html`
          <button type="button" class="act" onClick=${() => setAsked({ ...asked, after: next })}>
            Next matches</button>`}
      </form>
      ${problem && html`<p class="none alarm" role="alert">${told(problem)}</p>`}
      ${found?.length > 0 && html`
        <${Results} found=${rows} order=${order} onSort=${by => ask({ where: asked.text, order: by })} />`}
    </section>`;
}
