'use strict';
const { X509Certificate, createPrivateKey } = require('node:crypto');
const { readFileSync } = require('node:fs');

/** @type {WeakMap<object, {content: object, hasWarned: boolean}>} the last usable files of each option `tls` */
const known = new WeakMap();

/**
 * Node silently skips the issuers that it cannot parse, so each certificate is parsed here.
 *
 * @param {string} file
 * @returns {string}
 */
function certificatesIn(file) {
  const text = readFileSync(file, 'utf8');
  const blocks = text.split(/(?=-----BEGIN CERTIFICATE)/).filter((each) => each.startsWith('-----BEGIN CERTIFICATE'));
  if (blocks.length === 0) throw new Error(`${file} has no certificate`);
  return blocks.map((block) => new X509Certificate(block).toString()).join('');
}

/**
 * @param {{caFile?: string, certFile?: string, keyFile?: string, passphrase?: string}} options
 * @returns {{ca?: string, cert?: string, key?: Buffer}}
 */
function read({ caFile, certFile, keyFile = certFile, passphrase }) {
  const trust = caFile === undefined ? {} : { ca: certificatesIn(caFile) };
  if (certFile === undefined) return trust;
  const cert = certificatesIn(certFile);
  const key = readFileSync(keyFile);
  if (!new X509Certificate(cert).checkPrivateKey(createPrivateKey({ key, passphrase }))) {
    throw new Error('the key does not belong to the certificate');
  }
  return { ...trust, cert, key };
}

/**
 * The options for one tls.connect, with the present content of the files that they name. While those are unusable, as
 * in the middle of a renewal, it has the last usable content.
 *
 * @param {object} options the option `tls` of connect()
 * @returns {import('node:tls').ConnectionOptions}
 */
function withFiles(options) {
  if (options.caFile === undefined && options.certFile === undefined) return options;
  try {
    known.set(options, { content: read(options), hasWarned: false });
  } catch (cause) {
    const files = [options.caFile, options.certFile, options.keyFile].filter(Boolean).join(', ');
    const problem = `cannot use the TLS files ${files} (${cause.message}); give complete PEM files`;
    const last = known.get(options);
    if (!last) throw new TypeError(problem, { cause });
    if (!last.hasWarned) process.emitWarning(`${problem}. This client keeps its previous ones`);
    last.hasWarned = true;
  }
  return { ...options, ...known.get(options).content };
}

module.exports = { withFiles };
