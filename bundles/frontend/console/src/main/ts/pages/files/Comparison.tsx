import type { VNode } from 'preact';
import { useQuery, type Query } from '../../api/query';
import { Diff } from '../../ui/Editor';
import { Loaded } from '../../ui/Layout';
import { bytes } from '../../ui/format';
import type { Content } from './files';

const NOTHING: Content = { content: '', encoding: 'utf-8', size: 0, digest: '' };

interface Side {
  /** Reads the content; null for an empty side. */
  route: string | null;
  /** Whether a missing file counts as empty. */
  optional?: boolean;
}

function useSide({ route, optional }: Side): Query<Content> {
  const query = useQuery<Content>(route, { seconds: 0, events: optional === true });
  return route === null || (optional && query.error?.status === 404) ? { data: NOTHING } : query;
}

/** The differences between two files or versions. */
export function Comparison({ label, before, after }: { label: string; before: Side; after: Side }): VNode {
  const first = useSide(before);
  const second = useSide(after);
  const show = (a: Content, b: Content) => {
    if (a.content === b.content && a.encoding === b.encoding) {
      return <p class="quiet">The content is the same.</p>;
    }
    return a.encoding === 'base64' || b.encoding === 'base64' ? (
      <p class="quiet">
        The content differs, and is not UTF-8 text: {bytes(a.size)} before, {bytes(b.size)} after.
      </p>
    ) : (
      <Diff label={label} before={a.content} after={b.content} />
    );
  };
  return <Loaded query={first}>{(a) => <Loaded query={second}>{(b) => show(a, b)}</Loaded>}</Loaded>;
}
