/** The jobs of a schedule, a page at a time, each with a button that pauses or resumes it. */
import { Act, Missing } from './act.js';
import { pauseJob } from './actions.js';
import { compact } from './exact.js';
import { Name, Problem, plain, toldFailure } from './names.js';
import { inspectPage } from './object-pages.js';
import { usePages } from './paging.js';
import { html } from './preact.js';
import { duration } from './words.js';

/**
 * @param {{paused: boolean, running: boolean, next_ms: ?number}} job
 * @param {number} time the host's
 * @returns {string}
 */
function status({ paused, running, next_ms: next }, time) {
  return [
    running && 'runs now',
    paused ? 'paused' : !running && next !== null && `runs in ${duration(Math.max(0, next - time))}`,
  ].filter(Boolean).join(', ');
}

async function pageOf(schedule, start) {
  const { rows, next } = await inspectPage(schedule, 'jobs', start, last => ({ after: JSON.parse(last.get('name')) }));
  return { rows: JSON.parse(compact(rows)), next };
}

/** @param {{schedule: object, may: Set<string>, time: number}} _ */
export function Jobs({ schedule, may, time }) {
  const { rows: jobs, problem, isFirst, buttons } = usePages(start => pageOf(schedule, start), {}, { everyMs: 0 });
  const actions = jobs?.map(job => pauseJob(schedule, job, may)) ?? [];
  return html`
    <h3>Jobs</h3>
    <${Problem} text=${problem} />
    <ul class="people jobs">${jobs?.map((job, at) => html`
      <li key=${job.name}><${Name} text=${job.name} /><${Act} action=${actions[at]} />
        <small class="soft"><bdi>${plain(job.when)}; ${status(job, time)}</bdi></small>
        ${job.error && html`<small class="alarm"><bdi>Last error: ${toldFailure(job.error)}</bdi></small>`}</li>`)}
      ${jobs?.length === 0 && html`<li class="soft">${isFirst ? 'None' : 'No more'}</li>`}
    </ul>
    ${buttons}
    <${Missing} actions=${actions} />`;
}
