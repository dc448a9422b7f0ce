import type { VNode } from 'preact';
import { withQuery } from '../../api/http';
import { useQuery } from '../../api/query';
import { denial, ROOT_EQUIVALENT } from '../../api/rights';
import { parameter } from '../../frame/router';
import { Loaded } from '../../ui/Layout';
import { Notice } from '../../ui/Status';
import { Directory } from './Directory';
import { FileHistory } from './FileHistory';
import { FileView } from './FileView';
import { clean, fileLink, FILES, isPrivate, join, parentOf, type Listing } from './files';
import './files.css';

function Breadcrumbs({ path }: { path: string }): VNode {
  const names = ['/etc/pve', ...(path ? path.split('/') : [])];
  return (
    <nav class="file-path" aria-label="Path">
      <ol>
        {names.map((name, depth) => (
          <li key={depth}>
            {depth === names.length - 1 ? (
              <strong>{name}</strong>
            ) : (
              <a href={fileLink(names.slice(1, depth + 1).join('/'))}>{name}</a>
            )}
          </li>
        ))}
      </ol>
    </nav>
  );
}

function Entry({ path }: { path: string }): VNode {
  const query = useQuery<Listing>(withQuery(`${FILES}/entry`, { path }));
  // A missing file is shown like an existing one, so that it can be created or restored, and a draft stays visible.
  const missing = query.error?.status === 404;
  return (
    <Loaded<Listing | null> query={missing ? { data: null } : query}>
      {(entry) => {
        if (entry?.type === 'link') {
          return (
            <Notice tone="info">
              This is a link to <a href={fileLink(join(parentOf(path), entry.target ?? ''))}>{entry.target}</a>.
            </Notice>
          );
        }
        return (
          <>
            {entry?.type === 'directory' ? (
              <Directory path={path} listing={entry} />
            ) : (
              <FileView path={path} item={entry ?? undefined} />
            )}
            {(!entry?.generated || path === '') && <FileHistory path={path} item={entry ?? undefined} />}
          </>
        );
      }}
    </Loaded>
  );
}

export default function Explorer(): VNode {
  const path = clean(parameter('path'));
  const denied = isPrivate(path) && denial(ROOT_EQUIVALENT);
  return (
    <>
      <Breadcrumbs path={path} />
      {denied ? <Notice tone="info">This directory contains secrets. {denied}</Notice> : <Entry key={path} path={path} />}
    </>
  );
}
