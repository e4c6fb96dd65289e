// Values that several components show, and settings that the browser keeps.
import { useEffect, useState } from 'preact/hooks';

/** A value with `get`, `set`, and the hook `use`, which renders its component again after each change. */
export function store(value) {
  const listeners = new Set();
  return {
    get: () => value,
    set(next) {
      if (next !== value) {
        value = next;
        [...listeners].forEach(listener => listener());
      }
    },
    use() {
      const [, render] = useState(0);
      const shown = value;
      useEffect(() => {
        const listener = () => render(count => count + 1);
        listeners.add(listener);
        if (shown !== value) listener();
        return () => listeners.delete(listener);
      }, []);
      return value;
    },
  };
}

/** Storage can be turned off or full. Then nothing is kept. */
function storage(kind) {
  return {
    read(name) {
      try { return window[kind].getItem(name); } catch { return null; }
    },
    write(name, text) {
      try {
        if (text === null) window[kind].removeItem(name);
        else window[kind].setItem(name, text);
      } catch { /* not kept */ }
    },
    clear() {
      try { window[kind].clear(); } catch { /* nothing was kept */ }
    },
  };
}

export const settings = storage('localStorage');
export const drafts = storage('sessionStorage');
