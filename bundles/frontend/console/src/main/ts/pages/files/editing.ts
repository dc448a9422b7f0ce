/** The state of a text that the user edits while others may change it. */

import { useEffect, useState } from 'preact/hooks';
import { ApiError, type ApiRequest } from '../../api/http';
import type { Query } from '../../api/query';
import { send } from '../../api/session';
import { useDraft } from '../../ui/drafts';

/** A text in the cluster. A file that does not exist has no digest. */
export interface Stored {
  content: string;
  digest?: string;
}

export interface Draft {
  text: string;
  /** What the user started from. */
  base: Stored;
}

export interface Editing {
  text: string;
  stored: Stored;
  draft?: Draft;
  /** Whether the stored text has changed since the user started. */
  outdated: boolean;
  change: (text: string) => void;
  /** Continues with a text that takes the stored one into account. */
  rebase: (text: string) => void;
  discard: () => void;
}

/** Keeps a draft until it is discarded, or until the stored text is what `saved` returns for it. */
export function useEditing(key: string, stored: Stored, saved: (draft: Draft) => string = ({ text }) => text): Editing {
  const [kept, setDraft] = useDraft<Draft>(key);
  const moved = kept !== undefined && kept.base.digest !== stored.digest;
  const arrived = moved && saved(kept) === stored.content;
  useEffect(() => {
    if (arrived) {
      setDraft(undefined);
    }
  });
  const draft = arrived ? undefined : kept;
  const edit = (text: string, base: Stored) => setDraft(text === base.content ? undefined : { text, base });
  return {
    text: draft?.text ?? stored.content,
    stored,
    draft,
    outdated: moved && !arrived,
    change: (text) => edit(text, draft?.base ?? stored),
    rebase: (text) => edit(text, stored),
    discard: () => setDraft(undefined),
  };
}

const PAUSE_MS = 400;

/** Sends a request that changes nothing when `key` has stayed the same for a moment. Keeps the last result meanwhile. */
export function useLiveCheck<T>(key: string | null, request: (key: string) => ApiRequest): Query<T> & { pending: boolean } {
  const [result, setResult] = useState<Query<T> & { key?: string }>({});
  const [build] = useState(() => request);
  useEffect(() => {
    if (key === null) {
      return undefined;
    }
    let wanted = true;
    const check = () =>
      send<T>(build(key)).then(
        (data) => wanted && setResult({ key, data }),
        (thrown) => wanted && setResult({ key, error: ApiError.of(thrown) }),
      );
    const timer = setTimeout(() => void check(), PAUSE_MS);
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [key, build]);
  return key === null ? { pending: false } : { ...result, pending: result.key !== key };
}
