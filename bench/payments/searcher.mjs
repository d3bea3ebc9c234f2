// The client of searches.py. It takes the arguments of payer.mjs, and answers each line of JSON with one.
import { randomUUID } from 'node:crypto';
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from '../../clients/node/index.js';

const PAGE = 20;
const OF_EACH_CUSTOMER = 100;
const IN_FLIGHT = 256;

async function holdfast(address, key) {
  const client = await connect(address, { key });
  return {
    async fill(from, to, first, customers) {
      let next = from;
      await Promise.all(Array.from({ length: IN_FLIGHT }, async () => {
        for (let i = next++; i < to; i = next++) {
          await client.actor('basket', `b${i}`).place(`c${first + i % customers}`, i, i % 9_973, randomUUID());
        }
      }));
    },
    async page(where, order) {
      const { states, read } = await client.host.searchStates('basket/', where.map((value) => ['customer', '=', value]),
        [`-${order}`], '', PAGE);
      return { rows: states.map(({ state }) => state), read };
    },
  };
}

async function postgres(connectionString, modules) {
  const { Client } = createRequire(`${modules}/`)('pg');
  const client = new Client({ connectionString });
  await client.connect();
  await client.query(`CREATE TABLE basket (id text PRIMARY KEY, customer text, placed bigint, cents bigint, note text);
    CREATE INDEX ON basket (customer, placed)`);
  return {
    async fill(from, to, first, customers) {
      await client.query(`INSERT INTO basket SELECT 'b' || i, 'c' || $3 + i % $4, i, i % 9973, gen_random_uuid()
        FROM generate_series($1::int, $2::int - 1) i`, [from, to, first, customers]);
      await client.query('VACUUM ANALYZE basket');
    },
    page: (values, order) => client.query({
      name: order,
      text: `SELECT * FROM basket ${values.length ? 'WHERE customer = $1' : ''} ORDER BY ${order} DESC LIMIT ${PAGE}`,
      values,
    }),
  };
}

const store = await { holdfast, postgres }[process.argv[2]](...process.argv.slice(3));
let baskets = 0;

/** The new baskets belong to new customers, who take turns. So those of one customer lie far apart. */
async function grow(to) {
  await store.fill(baskets, to, baskets / OF_EACH_CUSTOMER, (to - baskets) / OF_EACH_CUSTOMER);
  return (baskets = to);
}

/** Reads at least one page, and checks each. A scan asks for the dearest baskets of all, which no index has. */
async function round({ seconds, pauseMs, scans }) {
  const times = [];
  let mostRead = 0;
  for (const start = performance.now(); !times.length || performance.now() - start < seconds * 1_000;) {
    const where = scans ? [] : [`c${Math.floor(Math.random() * baskets / OF_EACH_CUSTOMER)}`];
    const order = scans ? 'cents' : 'placed';
    const began = performance.now();
    const { rows, read = 0 } = await store.page(where, order);
    times.push(performance.now() - began);
    mostRead = Math.max(mostRead, read);
    if (rows.length !== PAGE || rows.some((row, i) => where.some((customer) => row.customer !== customer)
      || i > 0 && Number(row[order]) > Number(rows[i - 1][order]))) throw new Error('a page is wrong');
    if (pauseMs) await pause(pauseMs);
  }
  const sorted = Float64Array.from(times).sort();
  return [sorted[times.length >> 1], sorted[Math.floor(times.length * 0.99)], mostRead];
}

for await (const line of createInterface({ input: process.stdin })) {
  const asked = JSON.parse(line);
  console.log(JSON.stringify(await (asked.baskets ? grow(asked.baskets) : round(asked))));
}
process.exit();
