// How the dashboard shows tagged values: node dashboard_literals.mjs '[[JSON, TEXT], …]'
import assert from 'node:assert/strict';
import { dashboardModule } from './dashboard_module.mjs';

const { parse, readable, readableLine } = await dashboardModule('exact.js');

for (const [json, text] of JSON.parse(process.argv[2])) {
  assert.equal(readable(parse(json)), text);
  assert.equal(readableLine(`due ${json} -> [${json}]`), `due ${text} -> [${text}]`);
  assert.equal(readableLine(JSON.stringify(json)), JSON.stringify(json));
  assert.equal(readableLine(`${json.slice(0, json.indexOf(text) + 2)}…`), `${text.slice(0, 2)}…`);
}
