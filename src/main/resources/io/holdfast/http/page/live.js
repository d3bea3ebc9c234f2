/** The overview as it changes: the host sends one a second. */
import { viewer } from './host.js';
import { toldApart } from './names.js';

const SILENCE_MS = 5000; // after that we say that the connection is lost
const CHECK_MS = 1000;

/**
 * Calls `onOverview` with each new overview, `onTrouble` with a sentence when there is none, and `onViewer` with who is
 * signed in after a broken connection: null if the host no longer knows us. Connects again by itself, and rests while
 * nobody looks at the page.
 * @returns a function that ends it
 */
export function follow({ onOverview, onTrouble, onViewer }) {
  let source = null;
  let heard = Date.now();
  let opened = heard;
  let hasEnded = false;
  let asking = false;

  const close = () => {
    source?.close();
    source = null;
  };
  const open = () => {
    close();
    opened = Date.now();
    source = new EventSource('api/live');
    source.onmessage = ({ data }) => {
      heard = Date.now();
      onOverview(toldApart(JSON.parse(data)));
    };
    source.addEventListener('problem', ({ data }) => {
      heard = Date.now();
      onTrouble(JSON.parse(data).error.message);
    });
  };
  // A browser repeats a broken connection by itself, but gives up after an answer such as 401 or 503. And it
  // never notices a host that is gone without closing the connection.
  const openAgain = async () => {
    asking = true;
    try {
      const me = await viewer();
      if (!hasEnded) {
        onViewer(me);
        open();
      }
    } catch {
      // the host does not answer: the next check asks again
    } finally {
      asking = false;
    }
  };
  const check = () => {
    if (document.hidden) {
      return;
    }
    if (Date.now() - heard > SILENCE_MS) {
      onTrouble('The connection to the host is lost. Trying again…');
    }
    const isDead = source?.readyState === EventSource.CLOSED || Date.now() - Math.max(heard, opened) > 2 * SILENCE_MS;
    if (isDead && !asking) {
      openAgain();
    }
  };
  const onVisibility = () => {
    heard = Date.now();
    if (document.hidden) {
      close();
    } else {
      open();
    }
  };

  document.addEventListener('visibilitychange', onVisibility);
  const timer = setInterval(check, CHECK_MS);
  open();
  return () => {
    hasEnded = true;
    clearInterval(timer);
    document.removeEventListener('visibilitychange', onVisibility);
    close();
  };
}
