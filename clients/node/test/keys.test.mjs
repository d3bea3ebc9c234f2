import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyOf } from '../lib/holdfast.js';

test('a text loses the white space around it, as at the host', () => {
  for (const [given, key] of [['\ufeff a key\t\r\n\n', 'a key'], ['\u2003key\u3000', 'key'],
    ['\u00a0key\u202f\n', '\u00a0key\u202f']]) {
    assert.equal(keyOf(Buffer.from(given)).toString(), key);
  }
});

test('random bytes lose one line end and nothing else', () => {
  for (const [given, key] of [[' \xff\xfe ', ' \xff\xfe '], ['\n\xff\r\n', '\n\xff'], ['\xff\n\n', '\xff\n'],
    ['\xff\r', '\xff\r'], [' a\0b \n', ' a\0b ']]) {
    assert.equal(keyOf(Buffer.from(given, 'latin1')).toString('latin1'), key);
  }
});
