/** Buttons that change something, and the question that comes before. */
import { Dialog } from './dialog.js';
import { Problem, plain } from './names.js';
import { createContext, html, useContext, useState } from './preact.js';

/** A function that asks about an action. */
export const Ask = createContext();

/**
 * The button of every action and form. It is grey unless the user has the permission: see `needing`.
 *
 * @param {{action: object, onClick?: ?function}} _ by default it asks the action's question; null submits a form
 */
export function Act({ action, onClick }) {
  const ask = useContext(Ask);
  const handler = onClick === undefined ? () => ask(action) : onClick;
  return html`<button class="act" disabled=${!action.may} onClick=${handler}
    title=${action.may === false ? `You need the permission ${plain(action.needs)}.` : ''}>${action.verb}</button>`;
}

/** Why some buttons are grey. */
export function Missing({ actions }) {
  const needed = [...new Set(actions.filter(({ may }) => may === false).map(({ needs }) => plain(needs)))];
  return needed.length > 0 && html`
    <p class="missing soft">The grey buttons need a permission that you do not have: ${needed.join(', ')}.</p>`;
}

export function Acts({ actions }) {
  return html`
    <div class="acts">${actions.map(action => html`<${Act} action=${action} />`)}</div>
    <${Missing} actions=${actions} />`;
}

/** Says what an action will do, and does it if the answer is yes. */
export function Question({ action, onDone, onClose }) {
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState(null);
  const onYes = async () => {
    setBusy(true);
    setProblem(null);
    try {
      await action.run();
      onDone(action.done);
    } catch (error) {
      setProblem(error.message);
      setBusy(false);
    }
  };
  return html`
    <${Dialog} kind="question" onClose=${onClose}>
      <h2 id="question-title">${action.question}</h2>
      <ul>${action.effects.map(effect => html`<li>${effect}</li>`)}</ul>
      <${Problem} text=${problem} />
      <div class="acts">
        <button class="act" onClick=${onClose}>Cancel</button>
        <button class="act yes" disabled=${busy} onClick=${onYes}>${action.verb}</button>
      </div>
    <//>`;
}
