/** What one actor has yet to do: its reminders, tasks, requests and messages. */
import { failedAddress } from './failed.js';
import { Name, told, toldFailure } from './names.js';
import { html } from './preact.js';
import { counted, duration, number } from './words.js';

const MOST_REMINDERS = 20;

/** The parts of `describe` that are shown here, or with the state. */
export const PENDING = ['reminders', 'tasks', 'requests', 'outbox', 'failed', 'state_version'];

function Reminders({ reminders, time }) {
  const all = Object.entries(reminders).sort(([, one], [, other]) => one - other);
  return all.length > 0 && html`
    <h3>Reminders</h3>
    <ul class="people reminders">${all.slice(0, MOST_REMINDERS).map(([name, at]) => html`
      <li key=${name}><${Name} text=${name} />
        <span class="soft">${at > time ? `in ${duration(at - time)}` : `due for ${duration(time - at)}`}</span></li>`)}
      ${all.length > MOST_REMINDERS && html`
        <li class="soft">${counted(all.length - MOST_REMINDERS, 'later one', 'later ones')}</li>`}
    </ul>`;
}

function Task({ task: { call, name, running, failed_attempts: failed, attempts, next_in_ms: next, error } }) {
  return html`
    <li><${Name} text=${name ? `${call} (${name})` : call} />
      <span class="soft">${running ? 'runs' : next > 0 ? `next attempt in ${duration(next)}` : 'waits'}</span>
      ${failed > 0 && html`<small class="alarm">${number(failed)} of${' '}
        ${counted(attempts, 'attempt', 'attempts')} failed:${' '}
        <bdi>${toldFailure(error)}</bdi></small>`}</li>`;
}

/** @param {{name: string, about: object, time: number}} _ `about` is what `describe` says */
export function Pending({ name, about: { reminders = {}, tasks, requests, outbox, failed = 0 }, time }) {
  return html`
    <${Reminders} reminders=${reminders} time=${time} />
    ${tasks && html`<h3>Tasks</h3>
      <ul class="people tasks">${tasks.map(task => html`<${Task} key=${task.id} task=${task} />`)}</ul>`}
    ${requests && html`<h3>Requests</h3>
      <ul class="people requests">${requests.map(({ id, call }) => html`
        <li key=${id}><${Name} text=${told(call)} /><span class="soft">no reply yet</span></li>`)}</ul>`}
    <h3>Messages</h3>
    ${outbox + failed > 0 ? html`<p class="messages">${number(outbox)} in its outbox, ${number(failed)} failed.${' '}
      <a href=${failedAddress(name)}>List, retry or discard them</a></p>`
      : html`<p class="messages soft">None waits or has failed.</p>`}`;
}
