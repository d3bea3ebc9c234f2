// Seeds are fixed, so that a build tests the same every time. HOLDFAST_SEED is added to them.
import { createHash } from 'node:crypto';

const seed = 1 + Number(process.env.HOLDFAST_SEED ?? 0);
let drawn = 0;

/** The next number of the seed, from 0 to below 1. Node's own generator takes no seed. */
export function random() {
  return createHash('sha256').update(`${seed}/${drawn++}`).digest().readUInt32BE() / 2 ** 32;
}
