// Writes the typed surface of this client from ../types.json: node generate.mjs. A test fails when a file is stale.
import { readFileSync, writeFileSync } from 'node:fs';

const model = JSON.parse(readFileSync(new URL('../types.json', import.meta.url), 'utf8'));

/** What objects of a type can do besides its operations: see types of the same names in index.d.ts. */
const MORE = {
  dict: 'Listened<K, V>',
  queue: 'AsyncIterable<V>, Consumed<V>',
  topic: 'Followed<V>',
  pool: 'Mapped<V>',
  lock: 'Exclusive',
  semaphore: 'Exclusive',
  rwlock: 'ReadersAndWriter',
};
const RESERVED = new Set(['function', 'default', 'delete']);
const LONGEST_LINE = 120;

const camel = (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
const pascal = (name) => camel(`_${name}`);
const shared = (type) => `Shared${pascal(type.name)}${generic(type)}`;

/** The TypeScript type of a kind, for arguments or for results. */
function typeOf(kind, { variables }, isResult) {
  const inner = (other) => typeOf(other, { variables }, isResult);
  if (typeof kind === 'string') {
    return {
      value: isResult ? 'any' : 'unknown', integer: isResult ? 'number' : 'Integer', float: 'number',
      bool: 'boolean', text: 'string', bytes: 'Uint8Array', null: 'void', wait: 'number | null',
      list: isResult ? 'any[]' : 'readonly unknown[]', tuple: variables.includes('K') ? '[K, V]' : 'any[]',
      dict: isResult ? 'any' : 'object', set: 'Set<V>',
      iterable: 'Iterable<unknown>',
    }[kind];
  }
  const [[form, content]] = Object.entries(kind);
  switch (form) {
    case 'variable': return content;
    case 'or_null': return `${inner(content)} | null`;
    case 'list_of': return `${isResult ? '' : 'readonly '}${/[ {]/.test(inner(content)) ? `(${inner(content)})`
      : inner(content)}[]`;
    case 'one_of': return content.map((text) => `'${text}'`).join(' | ');
    case 'any_of': return content.map(inner).join(' | ');
    case 'dict_with': {
      return `{ ${Object.entries(content).map(([name, each]) => `${name}: ${inner(each)}`).join('; ')} }`;
    }
    default: throw new Error(`say here what TypeScript calls ${form}`);
  }
}

/** Breaks a text at its blanks. */
function wrapped(text, length) {
  const lines = [''];
  for (const word of text.split(' ')) {
    const line = lines[lines.length - 1];
    if (line !== '' && line.length + 1 + word.length > length) lines.push(word);
    else lines[lines.length - 1] = line === '' ? word : `${line} ${word}`;
  }
  return lines;
}


function comment(text, indent) {
  const lines = wrapped(text, LONGEST_LINE - indent.length - 8);
  return lines.length === 1 ? `${indent}/** ${lines[0]} */`
    : `${indent}/**\n${lines.map((each) => `${indent} * ${each}`).join('\n')}\n${indent} */`;
}

function method(operation, type) {
  const parameters = operation.parameters.map((each, i) => {
    const optional = operation.parameters.slice(i).every((later) => 'default' in later); // else undefined must be given
    const name = camel(each.name) + (RESERVED.has(each.name) ? '_' : '');
    const isCaught = operation.name === 'fail' && each.name === 'error'; // see lib/types.js
    const kind = typeOf(each.kind, type, false) + (isCaught ? ' | Error' : '');
    return `${name}${optional ? '?' : ''}: ${kind}${'default' in each && !optional ? ' | undefined' : ''}`;
  });
  let result = typeOf(operation.result, type, true);
  if (operation.name === 'range_before') result = '[number, any[]]'; // the one tuple of a dict that is no entry
  const has = (name) => operation.parameters.some((each) => each.name === name);
  if (operation.result.variable && (/\bnull\b/.test(operation.doc) || has('default_value'))) result += ' | null';
  const signature = `${camel(operation.name)}(${parameters.join(', ')}): Promise<${result}>;`;
  return `${comment(operation.doc, '  ')}\n  ${wrapped(signature, LONGEST_LINE - 6).join('\n      ')}`;
}

/** `<K = any, V = any>`, with that ending. */
function generic({ variables }, ending = '') {
  return variables.length > 0 ? `<${variables.map((variable) => variable + ending).join(', ')}>` : '';
}

/** @returns {string[]} the method, if the type has options that can change */
function changeOptions(type) {
  const names = type.options.filter((each) => each.changeable).map((each) => `'${each.name}'`);
  const { doc } = model.every_object.operations.find(({ name }) => name === 'change_options');
  return names.length === 0 ? [] : [`${comment(doc, '  ')}\n  changeOptions(\n`
    + `      options: Partial<Pick<${pascal(type.name)}Options, ${names.join(' | ')}>>,\n  ): Promise<any>;`];
}

function declaration(type) {
  const [same] = model.types // with a shorter name: a joinable_queue is a queue
    .filter((each) => JSON.stringify(each.operations) === JSON.stringify(type.operations)
      && each.name.length < type.name.length)
    .sort((one, other) => one.name.length - other.name.length);
  const parents = same ? [shared(same)] : ['SharedObject', ...(MORE[type.name] ? [MORE[type.name]] : [])];
  const head = `${comment(type.doc, '')}\nexport interface Shared${pascal(type.name)}${generic(type, ' = any')} `
    + `extends ${parents.join(', ')} {`;
  const methods = same ? ''
    : `\n${[...type.operations.map((each) => method(each, type)), ...changeOptions(type)].join('\n\n')}\n`;
  return `${options(type)}${head}${methods}}`;
}

function options(type) {
  if (type.options.length === 0) return '';
  const lines = type.options.map((each) =>
    `  ${each.name}${'default' in each ? '?' : ''}: ${typeOf(each.kind, type, false)};\n`);
  return `export interface ${pascal(type.name)}Options extends CommonOptions {\n${lines.join('')}}\n\n`;
}

function maker(type) {
  const given = `options${type.options.some((each) => !('default' in each)) ? '' : '?'}: `
    + `${type.options.length > 0 ? pascal(type.name) : 'Common'}Options`;
  const head = `  ${camel(type.name)}${generic(type, ' = any')}`;
  const named = given.replace('options:', 'options?:'); // an object that exists needs none
  return `${head}(name: string | Literal, ${named}): ${shared(type)};\n${head}(${given}): ${shared(type)};`;
}

/** types.d.ts */
export function declarations() {
  const { types, host, errors } = model;
  const operations = host.operations.filter(({ name }) => !['create', 'find'].includes(name));
  return `// Written by generate.mjs from clients/types.json.
import type {
  CommonOptions, Consumed, Exclusive, Followed, HoldfastError, Integer, Listened, Literal, Mapped, ReadersAndWriter,
  SharedObject,
} from './index.js';

${types.map(declaration).join('\n\n')}

${comment(host.doc, '')}
export interface Host {
${operations.map((each) => method(each, host)).join('\n\n')}
}

/**
 * Makes an object of each type, or finds the one that has the name. Without a name the object is new, and lives in the
 * memory of one host until it is dropped or nobody has used it for the host's idle limit, one hour by default.
 */
export interface Types {
${types.map(maker).join('\n')}
}

/** The class of each error. */
export interface Errors {
${errors.filter(({ name }) => name !== 'Failed').map(({ name, meaning }) =>
    `${comment(`${meaning[0].toUpperCase()}${meaning.slice(1)}.`, '  ')}\n  ${name}: typeof HoldfastError;`).join('\n')}
}
`;
}

/** lib/generated.js: the names of the operations' parameters, as far as a program needs them while it runs. */
export function tables() {
  const operations = (type) => type.operations.map((each) =>
    `    ${each.name}: '${each.parameters.map(({ name }) => name).join(' ')}',\n`).join('');
  const errors = model.errors.map((each) => `  ${each.name}: { mayHaveRun: ${each.may_have_run} },\n`).join('');
  return `'use strict';
// Written by generate.mjs from clients/types.json.

/** The operations of each type, with the names of their parameters. */
exports.TYPES = {
${[...model.types, model.host].map((type) => `  ${type.name}: {\n${operations(type)}  },\n`).join('')}};

exports.ERRORS = {
${errors}};
`;
}

export const FILES = { 'types.d.ts': declarations, 'lib/generated.js': tables };

if (process.argv[1] === new URL(import.meta.url).pathname) {
  for (const [file, text] of Object.entries(FILES)) writeFileSync(new URL(file, import.meta.url), text());
}
