// The client of payments.py: payer.mjs holdfast HOST:PORT KEY, postgres URL MODULES, or floor PORT.
// Each line of its input is a round, or asks for the books. It answers each with a line. All lines are JSON.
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
  const number = async (text) => Number((await pool.query({ text, rowMode: 'array' })).rows[0][0]);
  return {
    pay: (account, key, merchant, cents, note) =>
      pool.query({ name: 'pay', text: 'SELECT pay($1, $2, $3, $4, $5)' }, [account, key, merchant, cents, note]),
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
  const p99 = Float64Array.from(latencies).sort()[Math.floor(latencies.length * 0.99)];
  return { payments: latencies.length, seconds: took, p99 };
}

for await (const line of createInterface({ input: process.stdin })) {
  const asked = JSON.parse(line);
  console.log(JSON.stringify(asked === 'books' ? { acknowledged, spent: await bank.spent() } : await round(asked)));
}
process.exit();
