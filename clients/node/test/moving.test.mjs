// A client leaves its host when another one advises it to, and only then.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { connect, Reference } from '../index.js';
import { KEY, ScriptedHost } from './scripted-host.mjs';

const LEASE_MS = 60_000; // so long that the client does not give up a silent host by itself
const NO_LEADER = { type: 'pong', leader: false };

/** It answers `get` with its name. Only a host that is not the client's own answers `add`. */
async function start(name, asked = () => {}) {
  const host = await ScriptedHost.start((frame, connection) => {
    if (frame.type === 'ping') {
      if (host.pong) connection.say(host.pong);
    } else if (frame.address === 'holdfast.received') {
      host.receipts.push(frame.body.call);
    } else if (frame.body.op === 'get') {
      connection.answer(frame, { result: name, confirm: true });
    } else if (name !== 'own') {
      connection.answer(frame, { result: 1 });
    }
  }, { cluster: true, node: name, confirms: true });
  return Object.assign(host, {
    pong: { type: 'pong' },
    receipts: [],
    questions: [],
    asked(frame, connection, proof) {
      host.questions.push(frame.body);
      asked(frame, connection, proof);
    },
  });
}

async function client(t, ...hosts) {
  const holdfast = await connect(hosts.map((host) => host.address).join(), { key: KEY, lease: LEASE_MS });
  t.after(async () => {
    await holdfast.close();
    await Promise.all(hosts.map((host) => host.stop()));
  });
  return {
    hostInUse: () => holdfast.at(new Reference('jobs', 'queue', 1)).get(),
    add: () => holdfast.at(new Reference('hits', 'counter', 1)).add(1),
  };
}

const says = (move) => (frame, connection, proof) => connection.answer(frame, { proof, move });

function signal() {
  let give;
  const given = new Promise((resolve) => {
    give = resolve;
  });
  return { give, given };
}

describe('a client with several addresses', { concurrency: true }, () => {
  test('leaves a host without a leader, and repeats its calls and confirmations', async (t) => {
    const [own, silent, better] = await Promise.all([start('own'), start('silent'), start('better', says(true))]);
    const { hostInUse, add } = await client(t, own, silent, better);
    assert.equal(await hostInUse(), 'own');
    own.pong = NO_LEADER;
    assert.equal(await add(), 1);
    assert.deepEqual([better.questions[0].node, better.questions[0].leader], ['own', false]);
    assert.equal(better.proofs[0].resume.session, 's');
    assert.deepEqual(better.receipts, [1]);
    assert.deepEqual(silent.proofs, []);
  });

  test('leaves a silent host', async (t) => {
    const [own, better] = await Promise.all([start('own'), start('better', says(true))]);
    own.pong = undefined;
    assert.equal(await (await client(t, own, better)).add(), 1);
    assert.equal(better.questions[0].leader, undefined);
  });

  test('stays if the others say no, are too old or lack the key', async (t) => {
    const again = signal();
    const [own, ...others] = await Promise.all([
      start('own'),
      start('old', (frame, connection) => connection.refuse(frame, 'BadArguments')),
      start('foreign', (frame, connection) => connection.answer(frame, { proof: 'AAAA', move: true })),
      start('no', (...question) => {
        says(false)(...question);
        if (others[2].questions.length === 2) again.give();
      })]);
    own.pong = NO_LEADER;
    const { hostInUse } = await client(t, own, ...others);
    await again.given;
    assert.equal(await hostInUse(), 'own');
    assert.deepEqual([own, ...others].map((host) => host.proofs.length), [1, 0, 0, 0]);
  });

  test('withdraws its question when its host has a leader again', async (t) => {
    const withdrawn = signal();
    const own = await start('own');
    const other = await start('other', (frame, connection) => {
      connection.socket.on('close', withdrawn.give);
      own.pong = { type: 'pong' };
    });
    own.pong = NO_LEADER;
    const { hostInUse } = await client(t, own, other);
    await withdrawn.given;
    assert.equal(await hostInUse(), 'own');
    assert.equal(other.questions.length, 1);
  });
});
