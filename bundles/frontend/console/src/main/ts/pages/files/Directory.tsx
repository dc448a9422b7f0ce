import type { VNode } from 'preact';
import { shellCommand } from '../../api/commands';
import { compareText } from '../../api/resources';
import { ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo } from '../../api/routes';
import { navigate } from '../../frame/router';
import { Action } from '../../ui/Action';
import { Icon } from '../../ui/Icon';
import { Section } from '../../ui/Layout';
import { Table, type Column } from '../../ui/Table';
import { bytes, time } from '../../ui/format';
import { RenameAndDelete, Upload } from './EntryActions';
import { clean, fileLink, FILES, join, type Item, type Listing } from './files';

const rank = ({ type, generated }: Item) => (generated ? 2 : type === 'directory' ? 0 : 1);

export function Directory({ path, listing }: { path: string; listing: Listing }): VNode {
  const columns: Column<Item>[] = [
    {
      title: 'Name',
      value: ({ name }) => name,
      cell: ({ name, type, target }) => (
        <a class="file-name" href={fileLink(join(path, target ?? name))}>
          <Icon name={type === 'file' ? 'file' : 'folder'} />
          {target ? `${name} → ${target}` : name}
        </a>
      ),
    },
    {
      title: 'Size',
      value: ({ size }) => size,
      cell: ({ type, size, generated }) => type === 'file' && !generated && bytes(size),
    },
    {
      title: 'Modified',
      value: ({ mtime }) => mtime,
      cell: ({ mtime, generated }) => (generated ? <span class="quiet">generated</span> : time(mtime)),
    },
  ];
  const creating = {
    confirm: 'Create',
    needs: ROOT_EQUIVALENT,
    unavailable: listing.guard,
    fields: [{ name: 'path', label: 'Path', required: true }],
    initial: { path: path && `${path}/` },
    onDone: (_: unknown, values: Record<string, string>) => navigate(fileLink(clean(values.path ?? ''))),
  };
  const actions = (
    <>
      <Action
        {...creating}
        label="Create file"
        title={`Create a file in /${path}`}
        request={(values) => ({
          method: 'PUT',
          path: `${FILES}/content`,
          params: { ...values, create: 1, force: 1 },
          upload: new Blob(),
        })}
        cli={(values) => `${shellCommand('tree:put', values.path ?? '')} < /dev/null`}
      />
      <Action
        {...creating}
        label="Create directory"
        title={`Create a directory in /${path}`}
        request={(params) => requestTo('POST cluster/files/directory', params)}
        cli={(values) => shellCommand('tree:mkdir', values.path ?? '')}
      />
      <Upload path={path} unavailable={listing.guard} />
      {path && (
        <RenameAndDelete
          path={path}
          unavailable={listing.guard ?? (listing.children.length > 0 && 'The directory is not empty.')}
        />
      )}
    </>
  );
  return (
    <Section title={listing.name || 'Cluster file system'} actions={actions}>
      <Table
        label="Entries"
        rows={[...listing.children].sort((a, b) => rank(a) - rank(b) || compareText(a.name, b.name))}
        columns={columns}
        id={({ name }) => name}
        empty="The directory is empty."
        filter={listing.children.length > 25}
      />
    </Section>
  );
}
