/** The entries of one actor, a page at a time. */
import { useAnswer } from './asking.js';
import { parse, readable } from './exact.js';
import { actorAddress, exactly } from './host.js';
import { Long } from './long.js';
import { Problem, plain } from './names.js';
import { html, useState } from './preact.js';
import { counted } from './words.js';

const PAGE = 20;

/** As the host takes it in an address. A number never becomes one of JavaScript. */
const keyText = key => typeof key === 'string' && key.startsWith('"') ? JSON.parse(key) : readable(key);

/**
 * @typedef {object} Place where a page is. Without a key, it is the first
 * @property {boolean} reverse whether the highest key comes first
 * @property {string} [at] it begins with this key, or where that would be
 * @property {string} [after] it begins after this key
 * @property {string} [upTo] it ends before this key
 *
 * @param {Place} place
 */
async function readPage(actor, name, { reverse, at, after, upTo }) {
  const isBack = upTo !== undefined;
  const query = Object.entries({
    name, limit: PAGE, reverse: reverse !== isBack, after: after ?? upTo, [reverse ? 'through' : 'from']: at,
  }).filter(([, value]) => value !== undefined);
  const page = parse(await exactly('GET', actorAddress(actor, 'entries', [...query, ['tagged', true]])));
  const rows = page.get('entries').map(entry => ({ key: entry.get('key'), value: entry.get('value') }));
  const hasMore = page.get('next') !== 'null';
  if (isBack) {
    return hasMore ? { rows: rows.reverse(), hasPrevious: true, hasNext: true } : readPage(actor, name, { reverse });
  }
  return { rows, hasPrevious: (at ?? after) !== undefined, hasNext: hasMore };
}

function Pages({ actor, name, number }) {
  const [place, setPlace] = useState({ reverse: false });
  const [text, setText] = useState('');
  // The actor's state has another number after each change of an entry.
  const { rows, hasPrevious, hasNext, problem } = useAnswer(() => readPage(actor, name, place), [place, number]);
  const { reverse } = place;
  const jump = event => {
    event.preventDefault();
    setPlace({ reverse, at: text || undefined });
  };
  const previous = () => setPlace({ reverse, upTo: rows.length ? keyText(rows[0].key) : place.at ?? place.after });
  return html`
    <form class="fields" onSubmit=${jump}>
      <input aria-label=${`A key of ${plain(name)}`} placeholder="Key" spellcheck=${false} value=${text}
        onInput=${({ target }) => setText(target.value)} />
      <button class="act">Go to key</button>
    </form>
    <div class="acts">
      <button class="act" disabled=${!hasPrevious} onClick=${previous}>Previous</button>
      <button class="act" disabled=${!hasNext}
        onClick=${() => setPlace({ reverse, after: keyText(rows.at(-1).key) })}>Next</button>
      <button class="act" onClick=${() => setPlace({ reverse: !reverse })}>
        ${reverse ? 'Lowest key first' : 'Highest key first'}</button>
    </div>
    <${Problem} text=${problem} />
    ${rows?.length === 0 && html`<p class="soft" role="status">No entry comes after that key.</p>`}
    ${rows?.length > 0 && html`<dl>${rows.map(({ key, value }) => html`
      <dt class="json">${readable(key)}</dt><dd class="json"><${Long} text=${readable(value)} /></dd>`)}</dl>`}`;
}

/** @param {{actor: string, sizes: Map<string, string>, number: string}} _ as the actor's state has them */
export function ActorEntries({ actor, sizes, number }) {
  const [open, setOpen] = useState(null);
  return html`
    <div class="entries">
      <h3>Entries</h3>
      <div class="acts">${[...sizes].map(([name, size]) => html`
        <button class="act" aria-expanded=${name === open} onClick=${() => setOpen(name === open ? null : name)}>
          <bdi>${plain(name)}</bdi>: ${counted(Number(size), 'entry', 'entries')}</button>`)}</div>
      ${sizes.has(open) && html`<${Pages} key=${open} actor=${actor} name=${open} number=${number} />`}
    </div>`;
}
