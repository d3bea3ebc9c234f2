/**
 * What objects are, where they run and how busy they are.
 *
 * @typedef {{name: string, type: string, kind: string, stored: boolean, nodes: string[], bytes?: number,
 *     items?: number, calls?: number, moved?: {ago_ms: number, text: string}, atMs: number, rate?: number}} Summary
 */
import { post } from './host.js';
import { byteSize, counted } from './words.js';

const MEANT_TO_LAST = new Set(['durable', 'per_key', 'actor']);
const WITH_ITEMS = new Set(['dict', 'list', 'set', 'array', 'namespace', 'queue', 'joinable_queue', 'topic']);

/**
 * A host only counts calls, so the rate needs an earlier count. That begins anew when the object moves.
 *
 * @param {Summary} now
 * @param {Summary} [before]
 * @returns {Summary}
 */
export function withRate(now, before) {
  const isComparable = before && now.calls >= before.calls && now.atMs > before.atMs
    && now.nodes.join() === before.nodes.join();
  return isComparable ? { ...now, rate: 1000 * (now.calls - before.calls) / (now.atMs - before.atMs) } : now;
}

/**
 * @param {string[]} names
 * @param {Map<string, Summary>} before the latest result
 * @returns {Promise<Map<string, Summary>>} without the objects that this user may not describe
 */
export async function summariesOf(names, before) {
  const { summaries } = await post('api/summaries', { names });
  const atMs = performance.now();
  return new Map(summaries.map(one => [one.name, withRate({ ...one, atMs }, before.get(one.name))]));
}

/** Whether its author expects it to outlive its node, although it will not. */
export const lacksJournal = ({ kind, stored }) => !stored && MEANT_TO_LAST.has(kind);

export const kindOf = ({ kind }) => kind === 'in_worker' ? 'in a worker' : kind.replace('_', ' ');

/** @param {Summary} _ */
export function sizeOf({ name, type, bytes, items }) {
  if (bytes !== undefined) {
    return byteSize(bytes);
  }
  if (items === undefined || !items && !WITH_ITEMS.has(type) && name !== `${type}/`) {
    return '';
  }
  return name === `${type}/` ? counted(items, 'key', 'keys') : counted(items, 'item', 'items');
}

/**
 * @param {string[]} ids
 * @param {{id: string, address: string}[]} nodes those of an overview
 * @returns {string[]} a host without a cluster has no address there
 */
export const addressesOf = (ids, nodes) => ids.map(id => nodes.find(node => node.id === id))
  .filter(Boolean).map(({ address }) => address || location.host);
