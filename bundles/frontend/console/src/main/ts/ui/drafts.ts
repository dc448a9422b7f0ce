/** Keeps what the user has typed and not saved, across closed dialogs and page changes. Drafts stay in memory. */

import { useState } from 'preact/hooks';

const drafts = new Map<string, unknown>();

addEventListener('beforeunload', (event) => {
  if (drafts.size > 0) {
    event.preventDefault();
  }
});

/** Returns the draft under a key, and a function that replaces it; `undefined` discards it. */
export function useDraft<T>(key: string): [T | undefined, (draft: T | undefined) => void] {
  const [, setRevision] = useState(0);
  const replace = (draft: T | undefined) => {
    if (draft === undefined) {
      drafts.delete(key);
    } else {
      drafts.set(key, draft);
    }
    setRevision((revision) => revision + 1);
  };
  return [drafts.get(key) as T | undefined, replace];
}
