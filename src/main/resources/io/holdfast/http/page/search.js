/** Finds actors by their states. The host reads a page only when it is asked, so a search ends with this view. */
import { cut, parse, readable } from './exact.js';
import { exactly } from './host.js';
import { ObjectName, objectAddress, plain } from './names.js';
import { html, useEffect, useState } from './preact.js';
import { counted } from './words.js';

const PAGE = 50;
const LONGEST_STATE = 300;

/** Splits at each "and" that is not in quotes. */
const conditionsIn = text => text.replace(/("(?:[^"\\]|\\.)*")|\s+and\s+/gi, (all, quoted) => quoted ?? '\n')
  .split('\n').map(condition => condition.trim()).filter(condition => condition);

const inShort = state => cut([...state].map(([key, value]) => `${plain(key)}: ${readable(value)}`).join(', '),
  LONGEST_STATE);

/** @param {?{where: string[], after: string}} asked null for no search */
function useSearch(prefix, asked) {
  const [known, setKnown] = useState(null);
  useEffect(() => {
    let outdated = false;
    const search = async () => {
      const found = [];
      setKnown({ found, runs: true });
      for (let next = asked.after; next !== null && found.length < PAGE;) {
        const page = parse(await exactly('GET', `api/states?${new URLSearchParams([['prefix', prefix], ['after', next],
          ['limit', PAGE - found.length], ...asked.where.map(condition => ['where', condition])])}`));
        if (outdated) {
          return;
        }
        found.push(...page.get('states').map(one =>
          ({ actor: JSON.parse(one.get('actor')), state: inShort(one.get('state')) })));
        next = JSON.parse(page.get('next'));
        setKnown({ found, next, runs: next !== null && found.length < PAGE });
      }
    };
    if (asked) {
      search().catch(({ message }) => outdated || setKnown({ found: [], problem: message }));
    }
    return () => {
      outdated = true;
    };
  }, [asked]);
  return asked && known;
}

/** @param {{prefix: string}} _ TYPE/, and perhaps the beginning of the keys */
export function StateSearch({ prefix }) {
  const [text, setText] = useState('');
  const [asked, setAsked] = useState(null);
  const { found, next, runs, problem } = useSearch(prefix, asked) ?? {};
  const onSubmit = event => {
    event.preventDefault();
    setAsked({ where: conditionsIn(text), after: '' });
  };
  const count = found && counted(found.length, 'actor', 'actors');
  return html`
    <section class="search">
      <header><h2>Actors by their state</h2><span class="soft" role="status">${found && !problem
        && (runs ? `searching, ${count} so far` : next ? `${count}, and perhaps more` : count)}</span></header>
      <form class="fields" onSubmit=${onSubmit}>
        <input aria-label="Conditions" placeholder="status=PAYING and total>=100" spellcheck=${false} value=${text}
          onInput=${({ target }) => setText(target.value)} />
        <button class="act">Search</button>
        ${runs && html`<button type="button" class="act" onClick=${() => setAsked(null)}>Stop</button>`}
        ${next && !runs && html`
          <button type="button" class="act" onClick=${() => setAsked({ ...asked, after: next })}>Next</button>`}
      </form>
      ${problem && html`<p class="none alarm" role="alert">${plain(problem)}</p>`}
      ${found?.length > 0 && html`<table>
        <thead><tr><th>Actor</th><th>State</th></tr></thead>
        <tbody>${found.map(({ actor, state }) => html`
          <tr key=${actor}><td class="main"><a href=${objectAddress(actor)}><${ObjectName} name=${actor} /></a></td>
            <td class="summary soft">${state}</td></tr>`)}</tbody></table>`}
    </section>`;
}
