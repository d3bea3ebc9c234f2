/**
 * The address says what the page shows, so people can send it to each other: #object/NAME, #client/ID, #find/TEXT,
 * #failed/ACTORS. A search of states adds a query: #find/TEXT?where=CONDITIONS&order=PATH.
 */
import { unescaped } from './keys.js';
import { findAddress } from './names.js';
import { useEffect, useState } from './preact.js';

function current() {
  const [, kind, name, query] = /^#(find)\/(.*?)\?(where=.*)$/s.exec(location.hash)
    ?? /^#(object|client|find|failed)\/(.*)$/s.exec(location.hash) ?? [null, 'overview', ''];
  return { kind, name: unescaped(name), query };
}

export function useAddress() {
  const [address, setAddress] = useState(current);
  useEffect(() => {
    const onChange = () => setAddress(current());
    addEventListener('hashchange', onChange);
    return () => removeEventListener('hashchange', onChange);
  }, []);
  return address;
}

/** Shows the overview, or what begins with a text, without a new entry in the browser's history for each letter. */
export function lookFor(kind, text, query) {
  location.replace(kind === 'find' ? `${findAddress(text)}${query ? `?${query}` : ''}` : '#');
}
