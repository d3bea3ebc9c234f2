/** The partitions of a divided cluster. There may be a thousand, so they are not part of the overview. */
import { callHost } from './host.js';
import { Name, plain } from './names.js';
import { html, useEffect, useState } from './preact.js';
import { byteSize, counted, figure, listed, number } from './words.js';

const EVERY_MS = 2000;
const MOST = 12;
const MOST_LOSSES = 3;

const runs = ({ leader, spare }) => leader !== null && spare >= 0;
const behind = ({ copies }) => Math.max(0, ...copies.map(copy => copy.behind ?? 0));
const worstFirst = (one, other) => runs(one) - runs(other) || one.spare - other.spare || behind(other) - behind(one)
  || other.bytes - one.bytes;

function useStatus() {
  const [known, setKnown] = useState({});
  useEffect(() => {
    let timer;
    let isShown = true;
    const look = () => callHost('cluster_status', {})
      .then(status => setKnown({ status }), ({ message }) => setKnown(before => ({ ...before, problem: message })))
      .finally(() => {
        timer = isShown && setTimeout(look, EVERY_MS);
      });
    look();
    return () => {
      isShown = false;
      clearTimeout(timer);
    };
  }, []);
  return known;
}

function Partition({ one, nameOf }) {
  const { partition, leader, copies, objects, bytes, spare } = one;
  const where = copies.map(({ host, works }) => nameOf(host) + (works ? '' : ' (down)')).join(', ');
  const working = copies.filter(({ works }) => works).length;
  return html`
    <tr>
      <td>${partition}</td>
      <td class="main">${runs(one) ? html`<${Name} text=${nameOf(leader)} />`
        : html`<span class="alarm">${spare < 0 ? 'no quorum' : 'no leader'}</span>`}</td>
      <td class="number" title=${plain(where)}>
        <span class=${working < copies.length ? 'alarm' : ''}>${working} of ${copies.length}</span></td>
      <td class="number">${figure(objects)}</td>
      <td class="number">${byteSize(bytes)}</td>
      <td class="number">${number(behind(one))}</td>
    </tr>`;
}

function Losses({ losses, total, nameOf }) {
  const stopped = stops => stops.length > MOST ? counted(stops.length, 'partition', 'partitions')
    : `${stops.length === 1 ? 'partition' : 'partitions'} ${stops.join(', ')}`;
  return total > 0 && html`
    <ul class="line soft">
      ${losses.map(({ hosts, stops }) => html`
        <li>The loss of <bdi>${plain(listed.format(hosts.map(nameOf)))}</bdi> would stop ${stopped(stops)}.</li>`)}
      ${total > losses.length && html`
        <li>The list leaves out ${counted(total - losses.length, 'more such loss', 'more such losses')}.</li>`}
    </ul>`;
}

function Table({ status: { hosts, available, summary, partitioning } }) {
  const { partitions, losses, losses_total: total } = partitioning;
  const [all, setAll] = useState(false);
  const addresses = new Map(hosts.map(({ id, address }) => [id, address]));
  const nameOf = id => addresses.get(id) || id;
  const shown = all ? partitions
    : partitions.toSorted(worstFirst).slice(0, MOST).sort((one, other) => one.partition - other.partition);
  const isLong = partitions.length > MOST || losses.length > MOST_LOSSES;
  return html`
    <p class=${available ? 'line' : 'line alarm'}><bdi>${plain(summary)}</bdi></p>
    <table>
      <thead><tr><th>Partition</th><th>Leader</th><th class="number">Copies</th><th class="number">Objects</th>
        <th class="number">Size</th><th class="number">Behind</th></tr></thead>
      <tbody>${shown.map(one => html`<${Partition} key=${one.partition} one=${one} nameOf=${nameOf} />`)}</tbody>
    </table>
    <${Losses} losses=${all ? losses : losses.slice(0, MOST_LOSSES)} total=${total} nameOf=${nameOf} />
    ${isLong && html`<p class="line"><button class="act" onClick=${() => setAll(!all)}>
      ${all ? 'Show the worst only' : 'Show all'}</button></p>`}`;
}

function Live() {
  const { status, problem } = useStatus();
  return html`
    ${problem && html`<p class="line alarm"><bdi>${plain(problem)}</bdi></p>`}
    ${status?.partitioning && html`<${Table} status=${status} />`}`;
}

export function Partitions({ overview: { partitions }, me }) {
  return partitions && html`
    <section class="partitions">
      <header><h2>Partitions</h2><span class="soft">${number(partitions)} in all</span></header>
      ${me.may.includes('cluster_status') ? html`<${Live} />`
        : html`<p class="none soft">To see them, you need the permission cluster_status.</p>`}
    </section>`;
}
