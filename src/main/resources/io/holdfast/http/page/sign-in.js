import { signIn } from './proof.js';
import { html, useState } from './preact.js';

const INSECURE = 'Browsers allow signing in only on https pages and on this machine (http://localhost). '
  + 'Use https, or forward the port with ssh.';

export const withoutOverview = ({ user }) => `${user} may not look at this page. That needs the permission overview.`;

export function SignIn({ problem: before, onSignIn }) {
  const [problem, setProblem] = useState(isSecureContext ? before : INSECURE);
  const [busy, setBusy] = useState(false);
  const onSubmit = async event => {
    event.preventDefault();
    const { user, key } = Object.fromEntries(new FormData(event.target));
    setBusy(true);
    setProblem(null);
    try {
      const me = await signIn(user.trim(), key.trim());
      if (!me.may.includes('overview')) {
        throw new Error(withoutOverview(me));
      }
      onSignIn(me);
    } catch (error) {
      setProblem(error.message);
      setBusy(false);
    }
  };
  return html`
    <main class="sign-in">
      <form onSubmit=${onSubmit}>
        <h1><img src="icon.svg" alt="" /> Holdfast</h1>
        <label>User <input name="user" autocomplete="username" aria-describedby="without-user" /></label>
        <label>Key <input name="key" type="password" autocomplete="current-password" required autofocus /></label>
        <p id="without-user" class="soft">Leave the user empty if you have the key that the host was started with, the
          file <code>authkey</code> in its data directory. The key does not leave this browser.</p>
        ${problem && html`<p class="alarm" role="alert">${problem}</p>`}
        <button class="act yes" disabled=${busy || !isSecureContext}>Sign in</button>
      </form>
    </main>`;
}
