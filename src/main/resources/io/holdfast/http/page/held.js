/** Who holds what now, who held it in the last 15 minutes, and who waits. */
import { html } from './preact.js';
import { Name, ObjectName, calledOr, objectAddress } from './names.js';
import { roughly } from './words.js';

const WINDOW_MS = 15 * 60_000;
const MOST_LANES = 4;
const MOST_SHOWN = 3; // of those who wait
const SLACK_MS = 1000; // holds that follow each other may seem to overlap by as much

/** Gives holds that overlap lanes of their own, as the permits of a semaphore have. */
function lanesOf(holds) {
  const lanes = [];
  for (const hold of [...holds].sort((one, other) => other.began - one.began)) {
    const free = lanes.find(lane => lane.at(-1).ended + SLACK_MS >= hold.began);
    if (free) {
      free.push(hold);
    } else if (lanes.length < MOST_LANES) {
      lanes.push([hold]);
    }
  }
  return lanes;
}

function Bar({ hold, only }) {
  const share = ms => Math.min(ms, WINDOW_MS) / WINDOW_MS;
  const style = {
    left: `${100 * (1 - share(hold.began))}%`,
    width: `${100 * (share(hold.began) - share(hold.ended))}%`,
  };
  return html`<span class=${hold.name ? 'bar now' : 'bar'} style=${style}>
    ${hold.name && only && html`<${Name} text=${hold.name} /><span>, ${roughly(hold.began)}</span>`}</span>`;
}

function Lanes({ past, who }) {
  const now = who.holders.map(({ client, name, held_ms }) =>
    ({ began: held_ms, ended: 0, name: calledOr(name, client) }));
  const lanes = lanesOf([...past.map(([began, ended]) => ({ began, ended })), ...now]);
  return html`<span class="lanes">${lanes.map(lane => html`
    <span class="lane">${lane.map(hold => html`<${Bar} hold=${hold} only=${lanes.length === 1} />`)}</span>`)}</span>`;
}

function Waiting({ who }) {
  if (!who.waits) {
    return html`<span class="waiting soft">nobody waits</span>`;
  }
  const shown = who.waiting.slice(0, who.waits > MOST_SHOWN ? MOST_SHOWN - 1 : MOST_SHOWN);
  return html`
    <span class="waiting">${shown.map(({ client, name, waited_ms }) => html`
      <span class="waiter"><${Name} text=${calledOr(name, client)} /> <small>${roughly(waited_ms)}</small></span>`)}
      ${who.waits > shown.length && html`<span class="soft">${who.waits - shown.length} more</span>`}
    </span>`;
}

function holder({ holders, held }) {
  if (holders[0]?.kind === 'job') {
    return html`<${Name} text=${holders[0].name} /> in ${roughly(holders[0].lease_left_ms)}`;
  }
  switch (held) {
    case 0: return 'not held';
    case 1: return html`<${Name} text=${calledOr(holders[0].name, holders[0].client)} />`;
    default: return `${held} hold`;
  }
}

export function Held({ overview }) {
  return html`
    <section class="held">
      <header>
        <h2>Held now, and who waits</h2>
        <ul class="legend soft" aria-hidden="true">
          <li class="held">held</li><li class="busy">busy: others wait</li><li class="stuck">stuck</li>
          <li>earlier holds</li>
        </ul>
      </header>
      ${overview.held.map(({ name, type, state, past, who }) => html`
        <a class="hold ${state}" href=${objectAddress(name)} key=${name}>
          <span class="what"><${ObjectName} name=${name} /><span class="soft">${type}, ${holder(who)}</span></span>
          <${Lanes} past=${past} who=${who} />
          <${Waiting} who=${who} />
        </a>`)}
      ${overview.held.length ? html`
        <p class="axis soft" aria-hidden="true">
          <span class="ticks"><span>15 min ago</span><span>10</span><span>5</span></span>
          <span class="next"><b>now</b> waiting, the next one first</span></p>`
        : html`<p class="none soft">Nobody holds a lock or waits for one.</p>`}
    </section>`;
}
