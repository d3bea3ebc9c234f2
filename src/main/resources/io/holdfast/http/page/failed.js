/** The messages and reminders of actors that have failed or wait, with buttons that retry and discard them. */
import { Act, Acts } from './act.js';
import { Dialog } from './dialog.js';
import { readableLine } from './exact.js';
import { callHost } from './host.js';
import { Long } from './long.js';
import { Name, ObjectName, Problem, objectAddress, plain, shownName, toldFailure } from './names.js';
import { usePages } from './paging.js';
import { needing, usePermitted } from './permitted.js';
import { html } from './preact.js';
import { counted, duration } from './words.js';

const PAGE = 20;
const LONGEST_PAGE = 1000;
const LONGEST_ARGUMENTS = 2000;
const [RETRY, DISCARD] = ['retry_messages', 'discard_messages'];

/**
 * @param {string} actors TYPE/, or the name of one
 * @returns {string}
 */
export const failedAddress = actors => `#failed/${encodeURIComponent(actors)}`;

/**
 * The next page that is not empty, or the last one.
 *
 * @param {string} actors TYPE/, or the name of one: order/4 does not mean order/42
 * @param {string} after
 * @param {number} limit
 * @returns {Promise<{messages: object[], next: ?string}>}
 */
async function page(actors, after, limit) {
  const { messages, next } = await callHost('failed_messages', { prefix: actors, after, limit });
  const own = messages.filter(({ actor }) => actors.indexOf('/') === actors.length - 1 || actor === actors);
  if (own.length < messages.length) {
    return { messages: own, next: null };
  }
  return own.length || !next ? { messages, next } : page(actors, next, limit);
}

/**
 * Calls the operation once for each actor that has such messages. One that fails does not stop the others.
 *
 * @param {string} actors
 * @param {string} operation
 */
async function forAll(actors, operation) {
  let latest = null;
  const problems = [];
  for (let after = ''; after !== null;) {
    const { messages, next } = await page(actors, after, LONGEST_PAGE);
    const names = [...new Set(messages.map(({ actor }) => actor))].filter(actor => actor !== latest);
    for (const actor of names) {
      await callHost(operation, { actor }).catch(problem => problems.push(problem));
    }
    [latest, after] = [names.at(-1) ?? latest, next];
  }
  if (problems.length) {
    const count = counted(problems.length, 'key', 'keys');
    throw new Error(`It failed for ${count}, and is done for any others: ${problems[0].message}`);
  }
}

/**
 * @param {string} suffix of the verbs
 * @param {object} subject
 * @param {function(string): Promise} run gets the operation
 * @param {string} discarded what is discarded
 * @param {?Set<string>} may
 * @returns {object[]}
 */
function mends(suffix, subject, run, discarded, may) {
  return [{
    verb: `Retry${suffix}`,
    question: html`Retry ${subject}?`,
    effects: ['What has failed is sent again, behind the later messages of its sender. What waits is tried now.'],
    run: () => run(RETRY),
    done: html`Retried ${subject}.`,
    ...needing(may, RETRY),
  }, {
    verb: `Discard${suffix}`,
    question: html`Discard ${subject}?`,
    effects: [`${discarded} This cannot be undone.`],
    run: () => run(DISCARD),
    done: html`Discarded ${subject}.`,
    ...needing(may, DISCARD),
  }];
}

/** @param {{message: object, may: ?Set<string>}} _ the message is as failed_messages lists it */
function Message({ message: { actor, id, waits, reminder, call, ago_ms: ago, times, error, stack }, may }) {
  const what = reminder === null ? `${shownName(call.object)}.${call.op}` : `${call.op}, the reminder '${reminder}'`;
  const run = async operation => {
    if (!await callHost(operation, { actor, id })) {
      throw new Error('It is gone, or its target is running it.');
    }
  };
  const actions = mends('', html`<${Name} text=${what} /> of <${ObjectName} name=${actor} />`, run,
    'It is never tried again.', may);
  return html`
    <li><a href=${objectAddress(actor)}><${ObjectName} name=${actor} /></a>
      <span>${actions.map(action => html` <${Act} action=${action} />`)}</span>
      <small><bdi>${plain(what)}</bdi> ${waits ? `waits for ${duration(ago)}`
        : `failed ${times > 1 ? `${counted(times, 'time', 'times')}, last ` : ''}${duration(ago)} ago`}</small>
      ${error && html`<small class="alarm"><bdi>${toldFailure(error)}</bdi></small>`}
      <details><summary>Arguments${stack && ' and stack'}</summary>
        <pre><${Long} text=${plain(readableLine(JSON.stringify(call.args)))} most=${LONGEST_ARGUMENTS} />${
          `\n${plain(stack.replaceAll('\t', '  '))}`}</pre></details>
    </li>`;
}

/** @param {{actors: string, onClose: function}} _ */
export function FailedPanel({ actors, onClose }) {
  const { rows: messages, problem, isFirst, buttons } = usePages(
    after => page(actors, after, PAGE).then(({ messages: rows, next }) => ({ rows, next })), '', { everyMs: 0 });
  const senders = [...new Set(messages?.map(({ actor }) => actor))];
  const mayOn = usePermitted(senders, [RETRY, DISCARD]);
  const subject = html`the failed messages of <${ObjectName} name=${actors} />`;
  return html`
    <${Dialog} kind="panel" onClose=${onClose}>
      <div class="head"><div><h2 id="panel-title"><${ObjectName} name=${actors} /></h2>
        <p class="soft">messages and reminders that have failed or wait</p></div>
        <button class="act close" aria-label="Close" onClick=${onClose}>✕</button></div>
      <${Problem} text=${problem} />
      <ul class="people failed">
        ${messages?.map(message => html`
          <${Message} key=${`${message.actor} ${message.id}`} message=${message} may=${mayOn(message.actor)} />`)}
        ${messages?.length === 0 && html`<li class="soft">${isFirst ? 'None that you may see' : 'No more'}</li>`}
      </ul>
      ${buttons}
      ${senders.length > 0 && html`<div class="foot"><${Acts} actions=${mends(' all', subject,
        operation => forAll(actors, operation), 'All that have failed are removed; those that wait stay.',
        mayOn(...senders))} /></div>`}
    <//>`;
}
