import { cut } from './exact.js';
import { html, useState } from './preact.js';
import { counted } from './words.js';

const LONGEST = 4000;

/** The beginning of a long text, and a button that shows the rest. The host limits the length of its answers. */
export function Long({ text, most = LONGEST }) {
  const [isWhole, setIsWhole] = useState(false);
  return text.length <= most ? text : html`${isWhole ? text : cut(text, most)}
    <button type="button" class="act more" onClick=${() => setIsWhole(!isWhole)}>
      ${isWhole ? 'Show less' : `Show all ${counted(text.length, 'character', 'characters')}`}</button>`;
}
