/** The form that calls an operation of an actor. */
import { Ask } from './act.js';
import { compact, cut, parse, readable } from './exact.js';
import { exactly } from './host.js';
import { Name, ObjectName, plain } from './names.js';
import { html, useContext, useState } from './preact.js';

const LONGEST = 4000; // characters that are shown of arguments and results

function argumentsIn(text) {
  try {
    const given = parse(text.trim() || '[]');
    return typeof given === 'string' ? null : given;
  } catch {
    return null;
  }
}

/** @param {{name: string, operations: object[]}} _ those that this user may call */
export function Calling({ name, operations }) {
  const ask = useContext(Ask);
  const [chosen, setChosen] = useState(operations[0]);
  const [text, setText] = useState('');
  const [{ result, problem }, setOutcome] = useState({});
  const onSubmit = event => {
    event.preventDefault();
    const given = argumentsIn(text);
    setOutcome(given ? {} : { problem: 'Write the arguments as JSON: ["tea", 2], or by name {"count": 2}.' });
    const address = `api/objects/${encodeURIComponent(name)}/${encodeURIComponent(chosen.name)}?convert=true`;
    const run = () => exactly('POST', address,
      compact(given)).then(answer => setOutcome({ result: readable(parse(answer).get('result') ?? 'null') }), error => {
      throw error.status || chosen.reads ? error
        : new Error(`${error.message} The call may have run: look at the state before you repeat it.`);
    });
    if (given && chosen.reads) {
      run().catch(({ message }) => setOutcome({ problem: message }));
    } else if (given) {
      ask({
        verb: 'Call',
        question: html`Call <${Name} text=${chosen.name} /> of <${ObjectName} name=${name} />?`,
        effects: [html`<span class="json">${cut(readable(given), LONGEST)}</span>`,
          'It may change the state, and send messages.'],
        run,
        done: html`<${Name} text=${chosen.name} /> has run.`,
      });
    }
  };
  const onChange = ({ target }) => {
    setChosen(operations[target.selectedIndex]);
    setOutcome({});
  };
  return html`
    <h3>Call an operation</h3>
    <form class="calling" onSubmit=${onSubmit}>
      <div class="fields">
        <select aria-label="Operation" onChange=${onChange}>
          ${operations.map(operation => html`<option>${operation.name}</option>`)}</select>
        <input aria-label="Arguments as JSON" spellcheck=${false} value=${text}
          placeholder=${`[${chosen.parameters.map(parameter => parameter.name).join(', ')}]`}
          onInput=${({ target }) => setText(target.value)} />
        <button class="act">Call</button>
      </div>
      <p class="soft">${plain([chosen.doc, ...chosen.parameters.map(one => `${one.name}: ${one.expects}.`)]
        .join(' '))}</p>
      ${problem && html`<p class="alarm" role="alert">${plain(problem)}</p>`}
      <output class="json">${result && `Result: ${cut(result, LONGEST)}`}</output>
    </form>`;
}
