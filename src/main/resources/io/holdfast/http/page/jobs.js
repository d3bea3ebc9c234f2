/** The jobs of a schedule, a page at a time, each with a button that pauses or resumes it. */
import { Act, Missing } from './act.js';
import { pauseJob } from './actions.js';
import { call } from './host.js';
import { Name, plain } from './names.js';
import { html, useEffect, useRef, useState } from './preact.js';
import { duration } from './words.js';

const PAGE = 20;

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

/**
 * The jobs after that name, asked for again each time that `time` changes.
 *
 * @param {string} name
 * @param {string} after
 * @param {number} time
 * @returns {{jobs: object[], problem?: string}}
 */
function useJobs(name, after, time) {
  const [known, setKnown] = useState({ jobs: [] });
  const asking = useRef(false);
  useEffect(() => {
    if (asking.current) {
      return; // with a slow answer, the next overview is soon enough
    }
    asking.current = true;
    call(name, 'jobs', { after, most: PAGE })
      .then(jobs => setKnown({ jobs }), ({ message }) => setKnown({ jobs: [], problem: message }))
      .finally(() => {
        asking.current = false;
      });
  }, [after, time]);
  return known;
}

/** @param {{name: string, count: number, may: Set<string>, time: number}} _ count is that of all jobs */
export function Jobs({ name, count, may, time }) {
  const [after, setAfter] = useState('');
  const { jobs, problem } = useJobs(name, after, time);
  const actions = jobs.map(job => pauseJob(name, job, may));
  return html`
    <h3>Jobs</h3>
    ${problem && html`<p class="alarm" role="alert">${problem}</p>`}
    <ul class="people jobs">${jobs.map((job, at) => html`
      <li key=${job.name}><${Name} text=${job.name} /><${Act} action=${actions[at]} />
        <small class="soft"><bdi>${plain(job.when)}; ${status(job, time)}</bdi></small>
        ${job.error && html`<small class="alarm"><bdi>Last error: ${plain(job.error)}</bdi></small>`}</li>`)}
      ${!jobs.length && html`<li class="soft">${after ? 'No more' : 'None'}</li>`}
    </ul>
    <div class="acts">
      ${after && html`<button class="act" onClick=${() => setAfter('')}>First jobs</button>`}
      ${jobs.length > 0 && jobs.length < count
        && html`<button class="act" onClick=${() => setAfter(jobs.at(-1).name)}>Next jobs</button>`}
    </div>
    <${Missing} actions=${actions} />`;
}
