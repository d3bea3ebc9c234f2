/** The changes of one actor that the host's log still has, the latest first. */
import { Live } from './asking.js';
import { readableLine } from './exact.js';
import { callHost } from './host.js';
import { plain, shownName, told } from './names.js';
import { html, useContext, useEffect, useRef, useState } from './preact.js';

const PAGE = 20;
const MOST_PARTNERS = 10;

const clock = new Intl.DateTimeFormat(undefined, {
  month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23',
  timeZoneName: 'short',
});

/** Its title is what the command `revert` takes. */
function Time({ ms }) {
  const exact = new Date(ms).toISOString();
  return html`<time datetime=${exact} title=${exact}>${clock.format(ms)}</time>`;
}

/** The host reads a whole log for each page, so this asks only at first, when the host is back, and on request. */
function useHistory(name) {
  const [known, setKnown] = useState({ changes: [], isReading: true });
  const latest = useRef(0);
  const read = (before, after) => {
    const own = ++latest.current;
    setKnown(now => ({ ...now, isReading: true }));
    callHost('actor_history', { actors: [name], limit: PAGE, reverse: true, after }).then(
      page => ({ ...page, changes: [...before, ...page.changes] }),
      ({ message, code }) => ({ changes: before, next: after, problem: message, code }),
    ).then(page => own === latest.current && setKnown(page));
  };
  useEffect(() => read([], ''), [name, useContext(Live).comebacks]);
  return { ...known, refresh: () => read([], ''), more: () => read(known.changes, known.next) };
}

function Beginning({ ms }) {
  if (ms === 0) {
    return 'This is its whole history.';
  }
  return ms === null ? 'The host\'s log has no change with a time yet.'
    : html`The history begins at <${Time} ms=${ms} />. For earlier changes, run <code>holdfast history</code> with
      a backup.`;
}

function partnersOf({ objects, partners }) {
  const named = partners.slice(0, MOST_PARTNERS).map(shownName);
  const others = objects - 1 - named.length;
  return [...named, ...others ? [`${others} other object${others === 1 ? '' : 's'}`] : []].join(', ');
}

export function ActorHistory({ name }) {
  const { changes, begins_ms: beginsMs, next, problem, code, isReading, refresh, more } = useHistory(name);
  const isFinal = code === 'BadArguments' || code === 'Denied'; // a host without a journal, or no permission
  return html`
    <div class="history">
      <h3>History</h3>
      ${changes.length > 0 && html`<ol>${changes.map(({ time_ms: ms, operation, by, difference, transaction }) => html`
        <li><p><span class="soft"><${Time} ms=${ms} /></span> <b><bdi>${plain(operation)}</bdi></b>
          ${' '}<span class="soft">by <bdi>${told(by.text)}</bdi></span></p>
          ${(difference.length ? difference : ['no difference']).map(line => html`
            <p class="json"><bdi>${plain(readableLine(line))}</bdi></p>`)}
          ${transaction && html`<p class="soft">together with <bdi>${partnersOf(transaction)}</bdi></p>`}</li>`)}</ol>`}
      ${problem && html`<p class=${isFinal ? 'soft' : 'alarm'} role=${isFinal ? 'status' : 'alert'}>
        ${told(problem)}</p>`}
      ${!problem && (isReading || !next) && html`<p class="soft" role="status">${isReading ? 'Reading the log…'
        : html`${changes.length ? '' : 'No change is known. '}<${Beginning} ms=${beginsMs} />`}</p>`}
      ${!isFinal && html`<div class="acts">
        <button class="act" disabled=${isReading} onClick=${refresh}>Refresh history</button>
        ${next && html`<button class="act" disabled=${isReading} onClick=${more}>Earlier changes</button>`}</div>`}
    </div>`;
}
