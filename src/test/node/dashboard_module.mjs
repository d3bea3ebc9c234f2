import { readFileSync } from 'node:fs';

const PAGE = new URL('../../main/resources/io/holdfast/http/page/', import.meta.url);

/**
 * Node 18 takes a .js file outside a package for CommonJS, but a data URL for a module.
 *
 * @param {string} file
 * @returns {string}
 */
function asDataUrl(file) {
  const source = readFileSync(new URL(file, PAGE), 'utf8')
    .replace(/from '\.\/(.*)'/g, (_, other) => `from '${asDataUrl(other)}'`);
  return `data:text/javascript;base64,${Buffer.from(source).toString('base64')}`;
}

/**
 * Imports a module of the dashboard that needs no browser.
 *
 * @param {string} file
 * @returns {Promise<object>}
 */
export const dashboardModule = (file) => import(asDataUrl(file));
