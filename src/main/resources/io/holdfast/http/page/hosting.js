/** The beginning of an object's page: where it runs, what outlives that node, and who listens to it. */
import { useAnswer } from './asking.js';
import { WITH_NODE } from './losses.js';
import { Name, ObjectName, calledOr, clientAddress, objectAddress, plain } from './names.js';
import { html } from './preact.js';
import { addressesOf, kindOf, lacksJournal, sizeOf, summariesOf } from './summaries.js';
import { counted, duration, figure, number } from './words.js';

const REFRESH_MS = 2000; // each request asks all hosts
const MOST_OWNERS = 12;

/** @returns {Map<string, import('./summaries.js').Summary>} empty at first */
export function useSummaries(names) {
  const ask = async ({ summaries = new Map() }) => ({ summaries: await summariesOf(names, summaries) });
  return useAnswer(ask, [JSON.stringify(names)], REFRESH_MS).summaries ?? new Map();
}

export const Kind = ({ summary }) => html`${kindOf(summary)}${lacksJournal(summary)
  && html`<span class="warning">, no journal</span>`}`;

function durabilityOf({ kind, stored, bytes }) {
  if (kind === 'in_worker') {
    return 'Its state is in a worker, and ends with it.';
  } else if (kind === 'singleton' && !bytes) {
    return 'Nothing is stored: it starts afresh when it moves.';
  }
  return stored ? 'The journal stores each change before its answer.' : 'Only in memory, and lost in a crash.';
}

function Listeners({ about: { listeners, listeners_of: all = [] }, nameOf }) {
  const owners = all.slice(0, MOST_OWNERS);
  const others = listeners - owners.reduce((sum, one) => sum + one.listeners, 0);
  return !owners.length ? number(listeners) : html`
    <ul>${owners.map(({ client, object, listeners: count }) => html`
      <li key=${client ?? object}>${count === 1 ? 'a listener' : counted(count, 'listener', 'listeners')} of the${' '}
        ${object ? html`object <a href=${objectAddress(object)}><${ObjectName} name=${object} /></a>`
          : html`client <a href=${clientAddress(client)}><${Name} text=${nameOf(client)} /></a>`}</li>`)}
      ${others > 0 && html`<li class="soft">and ${number(others)} more</li>`}
    </ul>`;
}

/** Names a client by its id. An overview has only the busiest clients, and the object only those that are back. */
export const clientNames = (about, names) => id =>
  calledOr(names.get(id) ?? about?.listeners_of?.find(({ client }) => client === id)?.name, id);

function lastMove({ name, moved }, { losses }) {
  const loss = losses.find(({ object, what }) => object === name && what === WITH_NODE);
  if (moved) {
    return `${duration(moved.ago_ms)} ago, ${moved.text}`;
  }
  return loss ? `never; an earlier object of this name was lost with its node ${duration(loss.ago_ms)} ago` : 'never';
}

/** @param {{summary: ?object, about: ?object, overview: object, nameOf: function}} _ either may be missing */
export function Hosting({ summary, about, overview, nameOf }) {
  const isKey = summary?.kind === 'per_key' || summary?.kind === 'actor';
  const rows = summary ? [
    ['node', addressesOf(summary.nodes, overview.nodes).join(', ')],
    ['kind', html`<${Kind} summary=${summary} />`],
    ['durability', durabilityOf(summary)],
    [isKey ? 'last takeover' : 'last moved', overview.nodes[0].address && plain(lastMove(summary, overview))],
  ] : [['node', about?.node], ['kind', about?.deployed_as], ['durability', about?.durability]];
  rows.push(['listeners', about?.listeners !== undefined && html`<${Listeners} about=${about} nameOf=${nameOf} />`],
    ['size', summary && sizeOf(summary)],
    ['calls', summary?.calls !== undefined
      && (summary.rate === undefined ? '…' : `${figure(summary.rate)} a second`)]);
  const known = rows.filter(([, value]) => value);
  return known.length > 0 && html`
    <dl class="hosting">${known.map(([label, value]) => html`<dt>${label}</dt><dd>${value}</dd>`)}</dl>`;
}
