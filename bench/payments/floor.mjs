// The least that a durable payment needs: floor.mjs FILE appends each request, and answers after an fsync.
// Requests that arrive together share it. There are no keys, accounts or entries, only two totals.
import { fdatasyncSync, openSync, writeSync } from 'node:fs';
import { createServer } from 'node:net';

const file = openSync(process.argv[2], 'a');
const totals = { cents: 0, payments: 0 };

const server = createServer({ noDelay: true }, (client) => {
  let rest = '';
  client.on('error', () => client.destroy()).on('data', (bytes) => {
    writeSync(file, bytes);
    fdatasyncSync(file);
    const requests = (rest + bytes).split('\n');
    rest = requests.pop();
    client.write(requests.map((request) => {
      totals.cents += JSON.parse(request).cents;
      totals.payments++;
      return `${JSON.stringify(totals)}\n`;
    }).join(''));
  });
}).listen(0, '127.0.0.1', () => console.log(`READY ${server.address().port}`));
