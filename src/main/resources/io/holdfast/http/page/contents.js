/** What is in a dict, a list or an object of a user's class, a page at a time. */
import { readable } from './exact.js';
import { Long } from './long.js';
import { Problem, plain, told } from './names.js';
import { CONTAINERS, contentsReader } from './object-pages.js';
import { ownFields } from './own-fields.js';
import { usePages } from './paging.js';
import { html, useState } from './preact.js';

const LONGEST_LABEL = 200;
const NOTHING_TO_READ = 'Nothing can be shown without a call that might change this object. The dashboard shows the '
  + 'fields of a durable object or a StateForm if you have the permission facts. It also shows the methods that you '
  + 'may call and that are marked with reading() or @Operation(reads = true).';

/** @param {{isOn: boolean, onChange: function(boolean)}} _ */
export const StoredForm = ({ isOn, onChange }) => html`
  <label class="stored-form soft"><input type="checkbox" checked=${isOn}
    onChange=${({ target }) => onChange(target.checked)} /> Show the stored form</label>`;

/**
 * @param {{object: object, may: Set<string>, about: ?object, time: number, nameOf: function}} _ `about` is the host's
 *     description
 */
function Rows({ object, may, about, time, nameOf }) {
  const [showsStored, setShowsStored] = useState(false);
  const [hasFields, setHasFields] = useState(false);
  const view = state => {
    setHasFields(true);
    return showsStored ? state : ownFields(state, nameOf);
  };
  const listening = (about?.listeners_of ?? []).map(({ client }) => nameOf(client));
  const { rows, problem, isFirst, buttons } = usePages(contentsReader(object, may, about?.length, view), 0,
    { version: [about?.facts ?? time, showsStored, ...listening].join() });
  return html`
    <${Problem} text=${problem} />
    ${rows?.length === 0 && html`
      <p class="soft">${!isFirst ? 'There is no more.' : object.built_in ? 'It is empty.' : NOTHING_TO_READ}</p>`}
    ${rows?.length > 0 && html`<dl>${rows.map(row => html`
      <dt class="json"><${Long} text=${plain(row.label)} most=${LONGEST_LABEL} /></dt>
      <dd class=${row.problem ? 'soft' : 'json'}>
        <${Long} text=${row.problem ? told(row.problem) : readable(row.value)} /></dd>`)}</dl>`}
    ${hasFields && html`<${StoredForm} isOn=${showsStored} onChange=${setShowsStored} />`}
    ${buttons}`;
}

/** @param {{object: object, may: Set<string>, about: ?object, time: number, nameOf: function}} known */
export function Contents(known) {
  const needed = known.object.built_in && CONTAINERS.get(known.object.type).operation;
  return html`
    <div class="entries contents">
      <h3>Contents</h3>
      ${!needed || known.may.has(needed) ? html`<${Rows} ...${known} />`
        : html`<p class="soft">To see them, you need the permission <code>${needed}</code>.</p>`}
    </div>`;
}
