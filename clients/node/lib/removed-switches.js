'use strict';

const STEPS = {
  HOLDFAST_PROXIES: 'Let your Java and Python programs expect that proxies of one object are equal',
  HOLDFAST_VALUE_FORMS: 'It applied only to Java and Python. Take their steps',
  HOLDFAST_WAITS: 'Let your Java programs pass a Wait, in place of a timeout of the Future',
};

/** Refuses to start with a switch that no longer has an effect, because the deployment may rely on it. */
function refuseRemovedSwitches() {
  for (const [name, step] of Object.entries(STEPS)) {
    if (process.env[name]) {
      throw new Error(`the environment variable ${name} was removed. ${step}. Then unset it; docs/upgrading.md has `
        + 'the steps');
    }
  }
}

module.exports = { refuseRemovedSwitches };
