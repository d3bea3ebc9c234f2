// The client of payments.py: payer.mjs holdfast HOST:PORT KEY, postgres URL MODULES, or floor PORT.
// Each line of its input is a round, fills the ledgers, or asks for the books. It answers each with a line of JSON.
import { randomUUID } from 'node:crypto';
import { createRequire } from 'node:module';
import { createConnection } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from '../../clients/node/index.js';

const CONNECTIONS = 16;
const PATIENCE_MS = 120_000;

async function holdfast(address, key) {
  const host = await connect(address, { key });
  return {
    pay: (account, idempotencyKey, merchant, cents, note, isBooked) =>
      host.actor('account', account).with({ idempotencyKey })[isBooked ? 'order' : 'pay'](merchant, cents, note),
    async fill(accounts, lines) {
      let next = 0;
      await Promise.all(Array.from({ length: 64 }, async () => {
        while (next < accounts) await host.actor('account', `a${next++}`).fill(lines);
      }));
    },
    async received() {
      let cents = 0;
      for await (const { state } of host.states('merchant')) cents += state.cents;
      return cents;
    },
    async spent() {
      const sums = { cents: 0, payments: 0 };
      for await (const { state, entries } of host.states('account')) {
        sums.cents += state.spent;
        sums.payments += entries.ledger;
      }
      return sums;
    },
  };
}

function postgres(connectionString, modules) {
  const { Pool } = createRequire(`${modules}/`)('pg');
  const pool = new Pool({ connectionString, max: CONNECTIONS, idleTimeoutMillis: 0 });
  pool.on('error', () => {}); // a killed server drops the idle connections
  const number = async (text) => Number((await pool.query({ text, rowMode: 'array' })).rows[0][0]);
  return {
    pay: (account, key, merchant, cents, note) =>
      pool.query({ name: 'pay', text: 'SELECT pay($1, $2, $3, $4, $5)' }, [account, key, merchant, cents, note]),
    fill: (accounts, lines) => pool.query(`
      INSERT INTO account SELECT 'a' || n, 0, ${lines} FROM generate_series(0, ${accounts - 1}) n;
      INSERT INTO ledger SELECT id, generate_series(1, lines), 'm0', 0, gen_random_uuid() FROM account`),
    received: () => number('SELECT sum(cents) FROM merchant'),
    spent: async () => ({
      cents: await number('SELECT sum(spent) FROM account'),
      payments: await number('SELECT count(*) FROM ledger'),
    }),
  };
}

function floor(port) {
  const server = createConnection({ host: '127.0.0.1', port, noDelay: true });
  const waiting = [];
  let totals;
  createInterface({ input: server }).on('line', (line) => {
    totals = JSON.parse(line);
    waiting.shift()();
  });
  return {
    pay: (account, key, merchant, cents, note) => new Promise((paid) => {
      waiting.push(paid);
      server.write(`${JSON.stringify({ account, key, merchant, cents, note })}\n`);
    }),
    received: () => totals.cents,
    spent: () => totals,
  };
}

const bank = await { holdfast, postgres, floor }[process.argv[2]](...process.argv.slice(3));
const acknowledged = { cents: 0, payments: 0 };
const below = (limit) => Math.floor(Math.random() * limit);

/** Pays for so many seconds, or so often. The round ends when the merchants have the money. */
async function round({ inFlight, accounts, merchants, seconds, payments }) {
  const latencies = [];
  const start = performance.now();
  let begun = 0;
  await Promise.all(Array.from({ length: inFlight }, async () => {
    for (let now = start; seconds ? now - start < seconds * 1_000 : begun++ < payments;) {
      const cents = 1 + below(10_000);
      await bank.pay(`a${below(accounts)}`, randomUUID(), `m${below(merchants)}`, cents, randomUUID(), merchants === 1);
      latencies.push(-now + (now = performance.now()));
      acknowledged.cents += cents;
      acknowledged.payments++;
    }
  }));
  for (const end = performance.now(); await bank.received() !== acknowledged.cents; await pause(5)) {
    if (performance.now() - end > PATIENCE_MS) throw new Error('the merchants do not have what the accounts have paid');
  }
  const took = (performance.now() - start) / 1_000;
  const sorted = Float64Array.from(latencies).sort();
  const p99 = sorted[Math.floor(sorted.length * 0.99)];
  return { payments: sorted.length, seconds: took, p99, longest: sorted.at(-1) };
}

async function fill({ accounts, lines }) {
  await bank.fill(accounts, lines);
  return acknowledged.payments += accounts * lines;
}

for await (const line of createInterface({ input: process.stdin })) {
  const asked = JSON.parse(line);
  console.log(JSON.stringify(asked === 'books' ? { acknowledged, spent: await bank.spent() }
    : await (asked.lines ? fill : round)(asked)));
}
process.exit();
