// How the dashboard writes counts: node dashboard_words.mjs
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { dashboardModule } from './dashboard_module.mjs';

const { byteSize, counted, mayCall } = await dashboardModule('words.js');

assert.deepEqual([0, 1, 1200].map((count) => counted(count, 'caller waits', 'callers wait')),
  ['0 callers wait', '1 caller waits', '1,200 callers wait']);

assert.deepEqual([1, 999, 1000, 1536, 1_023_400, 1_024_000, 1_048_575, 5 * 2 ** 30].map(byteSize),
  ['1 byte', '999 bytes', '1 KiB', '1.5 KiB', '999 KiB', '1 MiB', '1 MiB', '5 GiB']);

const own = (...permitted) => permitted.map((may) => ({ may, common: false }));
const common = (...permitted) => permitted.map((may) => ({ may, common: true }));
assert.equal(mayCall([...own(true), ...common(true, true)]),
  'You may call its only operation, and 2 operations that every object has');
assert.equal(mayCall([...own(true, false), ...common(true, false)]),
  'You may call 1 of its 2 operations, and 1 operation that every object has');
assert.equal(mayCall([...own(true, true), ...common(false)]), 'You may call all of its 2 operations');
assert.equal(mayCall(own(false)), 'You may call none of its own operations');
assert.equal(mayCall(common(false)), 'You may call no operation');

// A count before a fixed plural, or before a fixed unit in an element of its own, is wrong when it is 1.
const COUNT = String.raw`\$\{(?:(?:number|figure)\([^}]*\)|[^}]*\.length)\}`;
const FIXED_NOUN = new RegExp(
  String.raw`${COUNT}(?: (?:[a-z]+ ){0,2}(?!its\b)[a-z]{2,}s\b|</b> <span[^>]*>(?!\$\{wordsFor))`, 'g');
const page = new URL('../../main/resources/io/holdfast/http/page/', import.meta.url);
assert.deepEqual(readdirSync(page).filter((file) => file.endsWith('.js')).flatMap((file) =>
  (readFileSync(new URL(file, page), 'utf8').match(FIXED_NOUN) ?? []).map((found) => `${file}: ${found}`)), []);
