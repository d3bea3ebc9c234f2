const PAGE = new URL('../../main/resources/io/holdfast/http/page/', import.meta.url);

/**
 * Imports a module of the dashboard that needs no browser.
 *
 * @param {string} file
 * @returns {Promise<object>}
 */
export const dashboardModule = (file) => import(new URL(file, PAGE).href);
