/** The form that calls an operation of an actor or another object. */
import { Act, Ask, Missing } from './act.js';
import { compact, parse, readable } from './exact.js';
import { actorAddress, callAddress, exactly } from './host.js';
import { Long } from './long.js';
import { Name, ObjectName, Problem, plain } from './names.js';
import { needing } from './permitted.js';
import { html, useContext, useState } from './preact.js';

/** @returns {import('./exact.js').Tree} or null if the text is no JSON */
function jsonIn(text) {
  try {
    return parse(text);
  } catch {
    return null;
  }
}

function wholeArguments(text) {
  const given = jsonIn(text.trim() || '[]');
  if (given === null || typeof given === 'string') {
    throw new Error('Write the arguments as JSON: ["tea", 2], or by name {"count": 2}.');
  }
  return given;
}

/** What is no JSON goes as text, which the host converts to the parameter's type. Text stays as it was typed. */
function argument({ name, text: isText }, word) {
  const json = isText && word !== 'null' && word[0] !== '"' ? null : jsonIn(word);
  if (json === null && !isText && /^\s*[[{]/.test(word)) {
    throw new Error(`Write ${name} as JSON: a bracket, a quote or a comma is wrong.`);
  }
  return json ?? JSON.stringify(word);
}

/** An empty field leaves its argument out. */
const namedArguments = (parameters, words) => new Map(parameters.filter(({ name }) => words.get(name))
  .map(parameter => [parameter.name, argument(parameter, words.get(parameter.name))]));

/** One choice for each overload of an operation. */
function choicesOf(operation) {
  const { name, signatures } = operation;
  const whole = { ...operation, label: name, query: {} };
  return signatures.length === 0 ? [whole] : signatures.map(({ types, parameters }) => ({
    ...whole, parameters, typed: true,
    // The call names its overload: the best fit for remove(Object) with a 1 would be remove(int).
    ...signatures.length > 1 && { label: `${name}(${types})`, query: { overload: types } },
  }));
}

/** The JDK's parameters have no real names, so arguments go by position unless one is left out. */
function fieldArguments(parameters, words, isActor) {
  const named = namedArguments(parameters, words);
  return isActor || named.size < parameters.length ? named : [...named.values()];
}

const asTyped = json => json[0] === '"' ? JSON.parse(json) : json;

function Parameter({ parameter: { name, expects, required, default: absent, choices }, index, word, onWord }) {
  const id = `parameter-${index}`;
  return html`
    <label for=${id}><${Name} text=${name} /></label>
    <div>
      <input id=${id} spellcheck=${false} autocomplete="off" required=${required} value=${word}
        list=${`${id}-choices`} aria-describedby=${`${id}-expects`}
        placeholder=${required ? '' : absent === null ? 'optional' : `default: ${plain(absent)}`}
        onInput=${({ target }) => onWord(target.value)} />
      <datalist id=${`${id}-choices`}>${choices.map(choice => html`<option value=${asTyped(choice)} />`)}</datalist>
      <small id=${`${id}-expects`} class="soft">${plain(expects)}</small>
    </div>`;
}

const Choice = ({ choice: { label }, isChosen, permit: { may, needs } }) => html`
  <option selected=${isChosen} disabled=${may === false}>
    ${may === false ? `${label} (needs the permission ${needs})` : label}</option>`;

/** @param {{object: object, operations: object[], may: ?Set<string>, isActor: boolean}} _ */
export function Calling({ object, operations, may, isActor }) {
  const { name } = object;
  const choices = operations.flatMap(choicesOf);
  const ask = useContext(Ask);
  const [label, setLabel] = useState(null);
  const chosen = choices.find(one => one.label === label) ?? choices.find(one => may?.has(one.name)) ?? choices[0];
  const submit = { verb: 'Call', ...needing(may, chosen.name) };
  const [words, setWords] = useState(new Map());
  const [text, setText] = useState('');
  const [wantsJson, setWantsJson] = useState(false);
  const [{ result, problem }, setOutcome] = useState({});
  const asJson = wantsJson || !chosen.typed;
  const hints = asJson ? chosen.parameters.map(one => `${one.name}: ${one.expects}.`) : [];
  const call = given => {
    // Fields take the plain JSON that their hints describe. Whole arguments may have tags, and so any value.
    const address = isActor ? actorAddress(name, chosen.name, { convert: true, tagged: asJson })
      : callAddress(object, chosen.name, { ...chosen.query, convert: !object.built_in });
    const run = () => exactly('POST', address,
      compact(given)).then(answer => setOutcome({ result: readable(parse(answer).get('result') ?? 'null') }), error => {
      throw error.status || chosen.reads ? error
        : new Error(`${error.message} The call may have run: look at the state before you repeat it.`);
    });
    if (chosen.reads) {
      run().catch(({ message }) => setOutcome({ problem: message }));
    } else {
      ask({
        verb: 'Call',
        question: html`Call <${Name} text=${chosen.name} /> of <${ObjectName} name=${name} />?`,
        effects: [html`<span class="json"><${Long} text=${readable(given)} /></span>`,
          isActor ? 'It may change the state, and send messages.' : 'It may change the object.'],
        run,
        done: html`<${Name} text=${chosen.name} /> has run.`,
      });
    }
  };
  const onSubmit = event => {
    event.preventDefault();
    setOutcome({});
    try {
      call(asJson ? wholeArguments(text) : fieldArguments(chosen.parameters, words, isActor));
    } catch ({ message }) {
      setOutcome({ problem: message });
    }
  };
  const onChange = ({ target }) => {
    setLabel(choices[target.selectedIndex].label);
    setWords(new Map());
    setOutcome({});
  };
  return html`
    <h3>Call an operation</h3>
    <form class="calling" onSubmit=${onSubmit}>
      <div class="fields">
        <select aria-label="Operation" onChange=${onChange}>
          ${choices.map(one => html`<${Choice} key=${one.label} choice=${one} isChosen=${one === chosen}
            permit=${needing(may, one.name)} />`)}</select>
        ${chosen.typed && html`<label class="soft"><input type="checkbox" checked=${wantsJson}
          onChange=${({ target }) => setWantsJson(target.checked)} /> as JSON</label>`}
        <${Act} action=${submit} onClick=${null} />
      </div>
      <${Missing} actions=${[submit]} />
      <p class="soft">${plain([chosen.doc, ...hints].join(' '))}</p>
      ${asJson ? html`
        <input aria-label="Arguments as JSON" spellcheck=${false} value=${text}
          placeholder=${`[${chosen.parameters.map(parameter => plain(parameter.name)).join(', ')}]`}
          onInput=${({ target }) => setText(target.value)} />` : html`
        <div class="parameters">${chosen.parameters.map((parameter, index) => html`
          <${Parameter} key=${parameter.name} parameter=${parameter} index=${index}
            word=${words.get(parameter.name) ?? ''}
            onWord=${word => setWords(before => new Map(before).set(parameter.name, word))} />`)}</div>`}
      <${Problem} text=${problem} />
      <output class="json">${result && html`Result: <${Long} text=${result} />`}</output>
    </form>`;
}
