/** Actors, and the keys of `SharedVerticle.perKey`, by type. There may be millions, so none is shown by itself. */
import { failedAddress } from './failed.js';
import { COLUMNS } from './labels.js';
import { html } from './preact.js';
import { Name, findAddress, told, toldFailure } from './names.js';
import { counted, duration, number } from './words.js';

const NOTABLE_MS = 1000; // a younger message is simply on its way

function Note({ label, event: { text } }) {
  return html`<tr class="remark"><td colspan="6"><b>${label}</b> <bdi>${told(text)}</bdi></td></tr>`;
}

function Tasks({ use }) {
  const { name, running, waiting, retrying, rate_limited: limited, failed_attempts: failed, last_error: error } = use;
  return html`
    <tr class="remark tasks"><td colspan="6"><b>Tasks of <${Name} text=${name} />:</b> ${number(running)} running,
      ${' '}${number(waiting)} waiting, ${number(retrying)} retrying,${' '}
      ${limited > 0 && `${number(limited)} rate-limited, `}
      <span class=${failed && retrying ? 'alarm' : ''}>${counted(failed, 'failed attempt', 'failed attempts')}</span>
      ${error && html`<br />Latest failure, ${duration(error.ago_ms)} ago:${' '}
        <bdi>${toldFailure(error.text)}</bdi>`}</td></tr>`;
}

function versionsOf(type, { version, downgraded, other_states: states, other_entries: entries }) {
  const command = `holdfast migrate ${type}/`;
  const advice = downgraded ? ` '${command} --to ${version}' converts them.`
    : ` '${command}' converts those of earlier versions; for a later version, deploy its class.`;
  return `It stores version ${version}${downgraded ? ` until its class is rolled back, or until '${command}'` : ''}. `
    + `States of another version: ${number(states)}; keys with such entries: ${number(entries)}.`
    + (states + entries > 0 ? advice : '');
}

const indexOf = ({ paths, percent }) => `(${paths.join(', ')})${percent < 100 ? `, ${percent}% built` : ''}`;

function Type({ use: { type, actors, loaded, on_disk: onDisk, waiting, delay, kept: failed,
  last_failure: failure, tasks, warnings = [], versions, indexes } }) {
  const isLate = delay?.ago_ms >= NOTABLE_MS;
  return html`
    <tbody>
      <tr>
        <td class="main"><a href=${findAddress(`${type}/`)}><${Name} text=${type} /></a></td>
        <td class="number">${number(actors)}</td>
        <td class="number">${number(loaded)}</td>
        <td class="number">${number(onDisk)}</td>
        <td class="number"><span class=${isLate ? 'alarm' : ''}>${number(waiting)}</span></td>
        <td class="number"><span class=${failed ? 'alarm' : ''}>${number(failed)}</span></td>
      </tr>
      ${isLate && html`<${Note} label=${`${COLUMNS.longest_wait}, ${duration(delay.ago_ms)}:`} event=${delay} />`}
      ${failure && html`<${Note} label=${`Latest failure, ${duration(failure.ago_ms)} ago:`} event=${failure} />`}
      ${versions && html`<${Note} label="Versions:" event=${{ text: versionsOf(type, versions) }} />`}
      ${indexes?.length > 0 && html`<${Note} label="Indexes:" event=${{ text: indexes.map(indexOf).join('; ') }} />`}
      ${warnings.map(text => html`<${Note} key=${text} label="Warning:" event=${{ text }} />`)}
      ${tasks.map(use => html`<${Tasks} key=${use.name} use=${use} />`)}
      ${(failed > 0 || isLate) && html`<tr class="remark"><td colspan="6">
        <a href=${failedAddress(`${type}/`)}>List, retry or discard them</a></td></tr>`}
    </tbody>`;
}

export function Actors({ overview: { actors } }) {
  return actors.length > 0 && html`
    <section class="actors">
      <header><h2>Actors and keys</h2><span class="soft">by type, with their messages and tasks</span></header>
      <table>
        <thead><tr><th>Type</th>${[COLUMNS.count, COLUMNS.loaded, COLUMNS.paged_out,
          COLUMNS.waiting, COLUMNS.failed].map(title => html`<th class="number">${title}</th>`)}</tr></thead>
        ${actors.map(use => html`<${Type} key=${use.type} use=${use} />`)}
      </table>
    </section>`;
}
