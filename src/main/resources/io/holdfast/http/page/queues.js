/** Queues, with their depth in the last 15 minutes. */
import { html } from './preact.js';
import { ObjectName, objectAddress } from './names.js';
import { Trend } from './trend.js';
import { counted, figure, number } from './words.js';

const SAMPLES = 90; // one every 10 s

export function Depth({ queue: { depths, items }, height }) {
  return html`<${Trend} values=${[...depths, items]} slots=${SAMPLES + 1} height=${height} />`;
}

/** The most important thing about a queue, in a few words. */
function inShort(queue) {
  const { state, items, leased, dead, max, takers, putters, in_per_min, out_per_min } = queue;
  const flow = `${figure(in_per_min)}/min in, ${out_per_min ? `${figure(out_per_min)}/min` : 'none'} out`;
  const letters = counted(dead, 'dead letter', 'dead letters');
  if (queue.paused) {
    return dead ? `paused, ${letters}` : 'paused';
  }
  if (dead && !items && !putters) {
    return letters;
  }
  if (state === 'stuck') {
    return flow;
  }
  if (putters) {
    return `full at ${number(max)}, ${counted(putters, 'caller waits', 'callers wait')}`;
  }
  if (dead) {
    return letters;
  }
  if (takers && !items) {
    return `${counted(takers, 'caller waits', 'callers wait')} for items`;
  }
  if (!in_per_min && !out_per_min) {
    return leased ? `${number(leased)} leased` : state;
  }
  return leased ? `${flow}, ${number(leased)} leased` : flow;
}

export function Queues({ overview }) {
  return html`
    <section class="queues">
      <header><h2>Queues</h2><span class="soft">items, last 15 min</span></header>
      ${overview.queues.map(queue => html`
        <a class="queue ${(queue.dead || queue.paused) && queue.state !== 'stuck' ? 'busy' : queue.state}"
            key=${queue.name} href=${objectAddress(queue.name)}>
          <span class="what"><${ObjectName} name=${queue.name} /><span class="note">${inShort(queue)}</span></span>
          <${Depth} queue=${queue} />
          <span class="depth">${number(queue.items)}</span>
        </a>`)}
      ${!overview.queues.length && html`<p class="none soft">No queue has items or waiting callers.</p>`}
    </section>`;
}
