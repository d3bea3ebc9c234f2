/** The overview as it changes: the host sends one a second. */
import { viewer } from './host.js';
import { toldApart } from './names.js';

const SILENCE_MS = 5000; // after that we say that the connection is lost
const CHECK_MS = 1000;

/**
 * Calls `onOverview` with each new overview, `onTrouble` with a sentence when there is none, and `onSignedOut` when the
 * host no longer knows us. Connects again by itself, and rests while nobody looks at the page.
 * @returns a function that ends it
 */
export function follow({ onOverview, onTrouble, onSignedOut }) {
  let source = null;
  let heard = Date.now();
  let asking = false;

  const close = () => {
    source?.close();
    source = null;
  };
  const open = () => {
    close();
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
  // A browser repeats a broken connection by itself, but gives up after an answer such as 401 or 503.
  const openAgain = async () => {
    asking = true;
    try {
      if (await viewer()) {
        open();
      } else {
        onSignedOut();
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
    if (source?.readyState === EventSource.CLOSED && !asking) {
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
    clearInterval(timer);
    document.removeEventListener('visibilitychange', onVisibility);
    close();
  };
}
