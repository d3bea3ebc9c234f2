/** The state of one actor as it changes, and the form that edits it. */
import { Act, Ask, Missing } from './act.js';
import { useAnswer } from './asking.js';
import { StoredForm } from './contents.js';
import { ActorEntries } from './entries.js';
import { compact, cut, differences, indented, parse, readable, withChanges } from './exact.js';
import { actorAddress, exactly } from './host.js';
import { Long } from './long.js';
import { ObjectName, Problem, plain } from './names.js';
import { OF_FIELDS, ownFields } from './own-fields.js';
import { needing, usePermitted } from './permitted.js';
import { html, useContext, useState } from './preact.js';
import { counted } from './words.js';

const MEND = 'mend_state';
const LONGEST_CHANGE = 600;
const MOST_CHANGES = 100; // that one question shows; nobody confirms what they cannot see

/**
 * Asks again with each overview, so a busy actor costs no more than a quiet one.
 *
 * @returns {{now: ?{number: string, version: string, state: ?Map, entries: ?Map}, problem: ?string}}
 */
const useStored = name => useAnswer(async before => {
  const text = await exactly('GET', actorAddress(name, 'state', { tagged: true }));
  if (text === before.text) {
    return { text, now: before.now };
  }
  const { number, version, state, entries } = Object.fromEntries(parse(text));
  return { text, now: { number, version, entries, state: state === 'null' ? null : state } };
}, [], 0);

/** @param {import('./exact.js').Difference} _ */
function Change({ path, before, after }) {
  const write = before && after && readable(before) === readable(after) ? indented : readable;
  const [old, next] = [before, after].map(tree => tree ? write(tree) : '');
  let same = 0; // of long values, the part where they begin to differ
  while (Math.max(old.length, next.length) > LONGEST_CHANGE && same < old.length && old[same] === next[same]) {
    same++;
  }
  const from = Math.max(0, same - LONGEST_CHANGE / 10);
  const shown = text => (from ? '…' : '') + cut(text.slice(from), LONGEST_CHANGE);
  return html`
    <b><bdi>${plain(path.join('.'))}</bdi></b>
    ${before && html`<del>${shown(old)}</del>`}${after && html`<ins>${shown(next)}</ins>`}`;
}

function stateIn(text) {
  let state;
  try {
    state = parse(text);
  } catch (error) {
    throw new Error(`This is not JSON: ${error.message}`, { cause: error });
  }
  if (!(state instanceof Map)) {
    throw new Error('A state is a JSON object: put its components between { and }.');
  }
  return state;
}

/** @param {{name: string, now: object, permit: object, onClose: function}} _ the draft is of the first `now` */
function Editor({ name, now, permit, onClose }) {
  const ask = useContext(Ask);
  const [base, setBase] = useState(now);
  const [text, setText] = useState(() => indented(now.state));
  const [problem, setProblem] = useState(null);
  const attempt = step => () => {
    setProblem(null);
    try {
      const state = stateIn(text);
      step(state, differences(base.state, state));
    } catch ({ message }) {
      setProblem(message);
    }
  };
  const save = state => exactly('POST', `api/host/${MEND}?convert=true`, compact(new Map(Object.entries({
    actor: JSON.stringify(name), number: base.number, version: base.version, state,
  })))).then(onClose, error => {
    throw error.code !== 'StaleToken' ? error : new Error('The state has changed meanwhile, so nothing was saved. '
      + 'Cancel, and move your changes to the new state.');
  });
  const review = attempt((state, changes) => {
    if (!changes.length || changes.length > MOST_CHANGES) {
      throw new Error(changes.length ? `Make at most ${MOST_CHANGES} changes at a time.` : 'You have changed nothing.');
    }
    ask({
      verb: 'Save',
      question: html`Make ${counted(changes.length, 'change', 'changes')} to <${ObjectName} name=${name} />?`,
      effects: [...changes.map(change => html`<${Change} ...${change} />`), 'None of its operations runs.'],
      run: () => save(state),
      done: html`The state of <${ObjectName} name=${name} /> is saved.`,
    });
  });
  const move = attempt((state, changes) => {
    setText(indented(withChanges(now.state, changes, base.state)));
    setBase(now);
  });
  const isOld = now.number !== base.number;
  return html`
    <textarea class="draft" aria-label="The state as JSON" spellcheck=${false} value=${text}
      rows=${Math.min(20, text.split('\n').length + 1)} onInput=${({ target }) => setText(target.value)} />
    ${isOld && html`<p class="alarm changed" role="status">${now.state
      ? 'The state has changed since you began, so this draft cannot be saved as it is.'
      : 'The state was deleted since you began.'}</p>`}
    <${Problem} text=${problem} />
    <div class="acts">
      ${isOld && now.state && html`<button class="act" onClick=${move}>Move my changes to the new state</button>`}
      <${Act} action=${{ verb: 'Review changes', ...permit }} onClick=${review} />
      <button class="act" onClick=${onClose}>Cancel</button>
    </div>`;
}

/**
 * @param {{name: string, isSure: boolean, isPerKey: boolean}} _ without `isSure`, the name may not be that of an
 *     actor
 */
export function ActorState({ name, isSure, isPerKey }) {
  const { now, problem } = useStored(name);
  const permit = needing(usePermitted([name], [MEND])(name), MEND);
  const [edits, setEdits] = useState(false);
  const [showsStored, setShowsStored] = useState(false);
  const hasFields = isPerKey && now?.state && now.version === OF_FIELDS;
  const shown = hasFields && !showsStored ? ownFields(now.state) : now?.state;
  return (isSure || now) && html`
    <div class="state">
      <h3>State ${now?.state && html`<small class="soft">version ${now.version}, number ${now.number}</small>`}</h3>
      <${Problem} text=${problem} />
      ${now && !now.state && html`<p class="soft">It has no stored state.</p>`}
      ${shown && html`<dl>${[...shown].map(([key, value]) => html`
        <dt><bdi>${plain(key)}</bdi></dt><dd class="json"><${Long} text=${readable(value)} /></dd>`)}</dl>`}
      ${hasFields && html`<${StoredForm} isOn=${showsStored} onChange=${setShowsStored} />`}
      ${now && edits ? html`<${Editor} name=${name} now=${now} permit=${permit} onClose=${() => setEdits(false)} />`
        : now?.state && html`
          <div class="acts"><${Act} action=${{ verb: 'Edit', ...permit }} onClick=${() => setEdits(true)} /></div>`}
      ${now?.state && html`<${Missing} actions=${[permit]} />`}
    </div>
    ${now?.entries && html`<${ActorEntries} actor=${name} sizes=${now.entries} number=${now.number} />`}`;
}
