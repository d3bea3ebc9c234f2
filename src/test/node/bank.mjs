// Moves money between accounts: bank.mjs HOST:PORT KEY ACCOUNTS SEED
// Goes on until the event "closed" is set, and prints how many payments were made.
import assert from 'node:assert/strict';
import { connect, errors } from '../../../clients/node/index.js';

const [address, key, accounts, seed] = process.argv.slice(2);
const holdfast = await connect(address, { key, patience: 120_000, lease: 120_000 });
const counters = Array.from({ length: Number(accounts) }, (_, i) => holdfast.counter(`account-${i}`));
const closed = holdfast.event('closed');
console.log('connected');
let made = 0;
for (let i = Number(seed); made === 0 || !await closed.await(50); i++) {
  const payer = counters[(7 * i) % counters.length];
  const payee = counters[(7 * i + 1 + (i % (counters.length - 1))) % counters.length];
  const amount = 1 + ((31 * i) % 79);
  try {
    await holdfast.batch((together) => {
      together.must(together(payer).add(-amount), '>=', 0);
      together(payee).add(amount);
    });
    made++;
  } catch (error) {
    assert(error instanceof errors.Failed && error.type === 'RequirementError', error);
  }
}
console.log('paid', made);
await holdfast.close();
