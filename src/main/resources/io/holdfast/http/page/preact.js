/** The one place that knows where Preact and htm are. */
export {
  createContext, html, render, useContext, useEffect, useLayoutEffect, useMemo, useRef, useState,
} from './lib/htm/3.1.1/preact/standalone.module.js';
