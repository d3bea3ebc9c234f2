/** The page: somebody signs in, then sees what the host says each second. */
import { Ask, Question } from './act.js';
import { Actors } from './actors.js';
import { lookFor, useAddress } from './address.js';
import { Live, useAnswer } from './asking.js';
import { ClientPanel } from './client.js';
import { Clients } from './clients.js';
import { FailedPanel } from './failed.js';
import { Found } from './find.js';
import { Headline, Pauses } from './headline.js';
import { Held } from './held.js';
import { callHost, signOut, viewer } from './host.js';
import { LONGEST_NAME, keyTypes, nameIn } from './keys.js';
import { follow } from './live.js';
import { Losses } from './losses.js';
import { Name, namesIn } from './names.js';
import { Events, Nodes } from './nodes.js';
import { ObjectPanel } from './object.js';
import { Objects } from './objects.js';
import { Partitions } from './partitions.js';
import { html, render, useEffect, useRef, useState } from './preact.js';
import { signInByLink } from './proof.js';
import { Queues } from './queues.js';
import { Quotas } from './quotas.js';
import { SignIn, withoutOverview } from './sign-in.js';
import { Stuck } from './stuck.js';

const REMEMBERED = 60; // seconds of rates
const NOTICE_MS = 8000;
const RETRY_MS = 1000;
const TYPES_OF_OVERVIEW = 12; // it tells no more
const TYPES_MS = 60_000;

/** When the host does not answer, it is the one that is lost. What it said about the others is old. */
function health({ id, ready }, { node }, trouble) {
  if (trouble) {
    return id === node ? 'stuck' : 'unknown';
  }
  return ready ? 'calm' : 'stuck';
}

function Top({ overview, trouble, user, text }) {
  return html`
    <header class="top">
      <a class="logo" href="#"><img src="icon.svg" alt="" /> Holdfast</a>
      <ul class="nodes" aria-label="Hosts">
        ${overview.nodes.map(node => html`
          <li key=${node.id} class=${health(node, overview, trouble)}><i></i>
            <${Name} text=${node.address || location.host} />
            ${!trouble && !node.ready && ' is not ready'}</li>`)}
      </ul>
      <input type="search" placeholder="Find a name, a key or a client" aria-label="Find a name, a key or a client"
        maxlength=${LONGEST_NAME} value=${text}
        onInput=${({ target: { value } }) => lookFor(value ? 'find' : 'overview', value)} />
      <span class="soft">${user ? html`<${Name} text=${user} />` : 'shared key'}</span>
      <button class="act" onClick=${() => signOut().finally(() => location.reload())}>Sign out</button>
    </header>`;
}

function Everything({ overview, names, me }) {
  return html`
    <div class="columns">
      <div>
        <${Stuck} overview=${overview} names=${names} me=${me} />
        <${Held} overview=${overview} />
        <${Losses} overview=${overview} />
        <${Objects} overview=${overview} />
        <${Actors} overview=${overview} />
        <${Clients} overview=${overview} />
        <${Quotas} overview=${overview} />
      </div>
      <div>
        <${Queues} overview=${overview} />
        <${Nodes} overview=${overview} />
        <${Partitions} overview=${overview} me=${me} />
        <${Events} overview=${overview} />
      </div>
    </div>`;
}

function useOverview(onViewer) {
  const [known, setKnown] = useState({ past: [], comebacks: 0 });
  useEffect(() => follow({
    onOverview: overview => setKnown(({ past, trouble, comebacks }) => ({
      overview, past: [...past, overview.rates].slice(-REMEMBERED), comebacks: comebacks + (trouble ? 1 : 0),
    })),
    onTrouble: trouble => setKnown(before => ({ ...before, trouble })),
    onViewer,
  }), []);
  return known;
}

function useKeyTypes({ actors }) {
  const isCut = actors.length >= TYPES_OF_OVERVIEW;
  const { classes = [] } = useAnswer(async () => ({ classes: isCut ? await callHost('actor_classes', {}) : [] }),
    [isCut], TYPES_MS);
  [...actors, ...classes].forEach(({ type }) => keyTypes.add(type));
}

const Trouble = ({ text }) => text && html`<p class="trouble" role="alert">${text}</p>`;

function Views({ overview, past, trouble, me, onAct }) {
  useKeyTypes(overview);
  const address = useAddress();
  const below = useRef({ kind: 'overview', name: '' }); // what a panel lies on
  const [asked, setAsked] = useState(null);
  const [notice, setNotice] = useState(null);
  useEffect(() => {
    const timer = notice && setTimeout(() => setNotice(null), NOTICE_MS);
    return () => clearTimeout(timer);
  }, [notice]);

  if (address.kind === 'overview' || address.kind === 'find') {
    below.current = address;
  }
  const { kind, name: text, query } = below.current;
  const stuck = overview.stuck.length;
  document.title = `${stuck ? `(${stuck}) ` : ''}${overview.pauses ? 'Paused: ' : ''}Holdfast at ${location.host}`;

  const names = namesIn(overview);
  const name = nameIn(address.name);
  const onClose = () => lookFor(kind, text, query);
  const onDone = done => {
    setAsked(null);
    setNotice(done);
    onAct();
  };
  return html`
    <${Ask.Provider} value=${setAsked}>
      <${Top} overview=${overview} trouble=${trouble} user=${me.user} text=${text} />
      <${Trouble} text=${trouble} />
      <main class=${trouble ? 'old' : null}>
        <${Pauses} pauses=${overview.pauses} />
        <${Headline} overview=${overview} names=${names} past=${past} />
        ${kind === 'find' ? html`<${Found} text=${text} query=${query} overview=${overview} />`
          : html`<${Everything} overview=${overview} names=${names} me=${me} />`}
      </main>
      ${address.kind === 'object' && html`<${ObjectPanel} key=${name} name=${name} names=${names}
        overview=${overview} me=${me} onClose=${onClose} />`}
      ${address.kind === 'client' && html`<${ClientPanel} key=${address.name} client=${address.name} names=${names}
        overview=${overview} me=${me} onClose=${onClose} />`}
      ${address.kind === 'failed' && html`<${FailedPanel} key=${name} actors=${name} onClose=${onClose} />`}
      ${asked && html`<${Question} action=${asked} onDone=${onDone} onClose=${() => setAsked(null)} />`}
      <p class="notice" role="status">${notice}</p>
    <//>`;
}

function Page({ me, onViewer }) {
  const { overview, past, trouble, comebacks } = useOverview(onViewer);
  const [acts, setActs] = useState(0);
  return !overview ? html`<${Trouble} text=${trouble} />` : html`
    <${Live.Provider} value=${{ time: overview.time, comebacks, acts, me }}>
      <${Views} ...${{ overview, past, trouble, me }} onAct=${() => setActs(before => before + 1)} />
    <//>`;
}

function App() {
  const [me, setMe] = useState(); // undefined until the host has said who we are
  const [problem, setProblem] = useState(null);
  const [trouble, setTrouble] = useState(null);
  const admit = (known, otherwise) => {
    const mayLook = known?.may.includes('overview');
    setProblem(known && !mayLook ? withoutOverview(known) : otherwise);
    setMe(mayLook ? known : null);
  };
  const identify = async () => {
    try {
      let refusal = null;
      const byLink = await signInByLink().catch(({ message }) => {
        refusal = message;
      });
      admit(byLink ?? await viewer(), refusal);
    } catch (error) {
      setTrouble(error.message); // such as how much of the journal the host has read
      setTimeout(identify, RETRY_MS);
    }
  };
  useEffect(() => {
    identify();
  }, []);
  if (me === undefined) {
    return html`<${Trouble} text=${trouble} />`;
  }
  return me ? html`<${Page} me=${me} onViewer=${known => admit(known, 'You are no longer signed in.')} />`
    : html`<${SignIn} problem=${problem} onSignIn=${setMe} />`;
}

render(html`<${App} />`, document.body);
