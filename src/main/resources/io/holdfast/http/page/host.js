/** Calls to the host. Their addresses are relative: an application may serve this page below a path of its own. */

const LONGEST_CALL_MS = 65_000; // a host answers within a minute, but one that has lost its power closes no connection

/** An answer of the host that is not a result. Its message is a sentence for people. */
export class HostError extends Error {
  constructor(status, message, code) {
    super(message);
    this.status = status; // 0 if there was no answer
    this.code = code;
  }
}

function jsonIn(text) {
  try {
    return JSON.parse(text);
  } catch {
    return null; // a proxy may answer with something else
  }
}

/** Sends JSON as text, and returns that of the answer: see exact.js. */
export async function exactly(method, address, body) {
  const options = { method, signal: AbortSignal.timeout(LONGEST_CALL_MS) };
  if (body !== undefined) {
    options.headers = { 'Content-Type': 'application/json' };
    options.body = body;
  }
  let answer;
  let text;
  try {
    answer = await fetch(address, options);
    text = await answer.text();
  } catch {
    throw new HostError(0, 'The host does not answer.');
  }
  if (!answer.ok) {
    const error = jsonIn(text)?.error;
    throw new HostError(answer.status, error?.message ?? `The host answered ${answer.status}.`, error?.code);
  }
  return text;
}

const request = (method, address, body) => exactly(method, address, JSON.stringify(body)).then(jsonIn);

/** Asks once more if there is no answer: a browser cuts all connections when its network changes. */
export const get = address => request('GET', address)
  .catch(error => error.status ? Promise.reject(error) : request('GET', address));

export const post = (address, body) => request('POST', address, body);
export const signOut = () => request('DELETE', 'api/session');

/** The address of an operation of the object that the user sees, and never of a later one that has taken its name. */
export const callAddress = ({ name, incarnation }, operation, query) =>
  `api/objects/${encodeURIComponent(name)}/${encodeURIComponent(operation)}?${
    new URLSearchParams({ incarnation, ...query })}`;

/** Calls an operation of an object, as api/objects/NAME has described it. */
export const callOn = (object, operation, args = {}) =>
  post(callAddress(object, operation), args).then(({ result }) => result);

/** The address of an actor's `state`, its `entries` or an operation. No proxy changes a key in the query. */
export function actorAddress(name, part, query) {
  const [, type, key] = name.match(/^([^/]*)\/(.*)$/s);
  // A name escapes its key as an address does, but leaves the characters that only an address must escape.
  return `api/actors/${encodeURIComponent(type)}/-/${encodeURIComponent(part)}`
    + `?key=${key.replace(/[^%]+/g, encodeURIComponent)}&${new URLSearchParams(query)}`;
}

/** Calls an operation of the host itself. */
export const callHost = (operation, args) => post(`api/host/${operation}`, args).then(({ result }) => result);

/** Who is signed in: a user and the host's operations that they may call. Null if nobody is. */
export async function viewer() {
  try {
    return await get('api/session');
  } catch (error) {
    if (error.status === 401) {
      return null;
    }
    throw error;
  }
}
