import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { shellCommand } from '../../api/commands';
import { useQuery } from '../../api/query';
import { useNodes } from '../../api/resources';
import { denial, ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo } from '../../api/routes';
import { navigate, parameter } from '../../frame/router';
import { Action } from '../../ui/Action';
import { Buttons, Loaded, Section } from '../../ui/Layout';
import { Table, type Column } from '../../ui/Table';
import { time } from '../../ui/format';
import { Comparison } from './Comparison';
import { contentRoute, fileLink, FORCE, procedureOf, type Content, type Item } from './files';
import { historyRoute, LIMIT, sidesOf, withoutLocks, type Change } from './history';

const FIRST_ROWS = 10;
const SHOWN_ENTRIES = 5;
const KINDS: Record<string, string> = { added: 'Created', changed: 'Changed', removed: 'Deleted' };

interface Props {
  path: string;
  item?: Item;
}

/** Only the node that made a change has recorded its user, so that node is asked. */
function Author({ change, path }: { change: Change; path: string }): VNode {
  const online = useNodes().some(({ node, status }) => node === change.node && status === 'online');
  const { data } = useQuery<Change[]>(!change.user && online ? historyRoute(change.node, path) : null, {
    seconds: 30,
    events: false,
  });
  const { user, reason } = change.user ? change : (data?.find(({ version }) => version === change.version) ?? change);
  return (
    <>
      {user && `${user} `}
      <span class="quiet">
        on {change.node}
        {reason && `, ${reason}`}
      </span>
    </>
  );
}

function Entries({ change: { entries, version }, path }: { change: Change; path: string }): VNode {
  return (
    <ul class="file-list">
      {entries.slice(0, SHOWN_ENTRIES).map((entry) => (
        <li key={entry.path}>
          {entry.from ? `Renamed from ${entry.from}` : KINDS[entry.kind]}
          {entry.path !== path && (
            <>
              {entry.from ? ' to ' : ' '}
              <a class="file-name" href={fileLink(entry.path, entry.directory ? undefined : version)}>
                {entry.path}
              </a>
            </>
          )}
        </li>
      ))}
      {entries.length > SHOWN_ENTRIES && <li class="quiet">and {entries.length - SHOWN_ENTRIES} more</li>}
    </ul>
  );
}

function Version({ path, item, changes, version }: Props & { changes: Change[]; version: string }): VNode {
  const { before, after } = sidesOf(changes, path, version);
  const current = useQuery<Content>(contentRoute(path));
  const restored = after ?? before;
  const routeOf = (side?: string | null) => (side ? contentRoute(path, side) : null);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => box.current?.scrollIntoView({ block: 'nearest' }), [version]);
  const restore = restored && (
    <Action
      label="Restore"
      title={`Restore ${path} from version ${restored}`}
      kind="primary"
      wide
      unavailable={procedureOf(path)?.reason ?? item?.guard ?? (!current.data && !current.error && 'The file is being read.')}
      fields={[FORCE]}
      request={({ force }) =>
        requestTo('POST cluster/files/restore', { path, version: restored, force, digest: current.data?.digest })
      }
      cli={() => shellCommand('tree:restore', `${path}@${restored}`)}
      onDone={() => navigate(fileLink(path))}
    >
      <p>The current file changes as follows:</p>
      <Comparison
        label="Changes by the restore"
        before={{ route: contentRoute(path), optional: true }}
        after={{ route: routeOf(restored) }}
      />
    </Action>
  );
  return (
    <div ref={box}>
      <Section title={`${before === undefined ? 'Content' : 'Changes'} in version ${version}`} actions={restore}>
        <Comparison label="Changes in this version" before={{ route: routeOf(before) }} after={{ route: routeOf(after) }} />
      </Section>
    </div>
  );
}

export function FileHistory({ path, item }: Props): VNode {
  const query = useQuery<Change[]>(historyRoute('localhost', path));
  const [all, setAll] = useState(false);
  const changes = withoutLocks(query.data ?? [], path);
  const version = parameter('version');
  const readable = item?.type !== 'directory' && !denial(ROOT_EQUIVALENT);
  const columns: Column<Change>[] = [
    {
      title: 'Version',
      cell: (change) =>
        readable && change.entries.some((entry) => entry.path === path && !entry.directory) ? (
          <a class="file-name" href={fileLink(path, change.version)}>
            {change.version === version ? <strong>{change.version}</strong> : change.version}
          </a>
        ) : (
          change.version
        ),
    },
    { title: 'Time', cell: (change) => time(change.time) },
    { title: 'Author', wrap: true, cell: (change) => <Author change={change} path={path} /> },
    { title: 'Change', wrap: true, cell: (change) => <Entries change={change} path={path} /> },
  ];
  return (
    <>
      {readable && version && query.data && <Version path={path} item={item} changes={changes} version={version} />}
      <Section title="History">
        {query.error?.status === 503 ? (
          <p class="quiet">The history is not available: {query.error.message}</p>
        ) : (
          <Loaded query={query}>
            {(read) => (
              <>
                <Table
                  label="History"
                  rows={all ? changes : changes.slice(0, FIRST_ROWS)}
                  columns={columns}
                  id={(change) => change.version}
                  empty="No recent change is recorded."
                />
                {!all && changes.length > FIRST_ROWS && (
                  <Buttons>
                    <button type="button" class="small" onClick={() => setAll(true)}>
                      Show older changes
                    </button>
                  </Buttons>
                )}
                {read.length === LIMIT && (all || changes.length <= FIRST_ROWS) && (
                  <p class="quiet">
                    For older changes, run <code>quorate file history</code> on a node.
                  </p>
                )}
              </>
            )}
          </Loaded>
        )}
      </Section>
    </>
  );
}
