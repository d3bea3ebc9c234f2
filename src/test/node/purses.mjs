// Pays once for each idempotency key: purses.mjs HOST:PORT KEY TYPE IDEMPOTENCY_KEY…
import { connect } from '../../../clients/node/index.js';

const [at, key, type, ...keys] = process.argv.slice(2);
const holdfast = await connect(at, { key });
for (const idempotencyKey of keys) console.log(await holdfast.actor(type, '1').with({ idempotencyKey }).pay(20, 'tea'));
await holdfast.close();
