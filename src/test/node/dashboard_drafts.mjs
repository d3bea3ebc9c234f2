// How the dashboard moves the changes of a draft to a newer state: node dashboard_drafts.mjs
import assert from 'node:assert/strict';
import { dashboardModule } from './dashboard_module.mjs';

const { differences, parse, withChanges } = await dashboardModule('exact.js');
const base = { note: 'old', count: 1, lines: [{ sku: 'tea', count: 1 }] };
const tree = (changed) => parse(JSON.stringify({ ...base, ...changed }));
const moved = (mine, theirs) => withChanges(tree(theirs), differences(tree({}), tree(mine)), tree({}));

assert.deepEqual(moved({ count: 5 }, { note: 'theirs' }), tree({ count: 5, note: 'theirs' }));
assert.throws(() => moved({ note: 'mine' }, { note: 'theirs' }), /note has changed, too/);
assert.throws(() => moved({ lines: [{ sku: 'tea', count: 5 }] }, { lines: [{ sku: 'milk', count: 1 }] }),
  /lines\.0 has changed, too/);
