import type { VNode } from 'preact';
import { pvesh } from '../../api/commands';
import { route, type ApiRequest } from '../../api/http';
import { useQuery } from '../../api/query';
import type { Need } from '../../api/rights';
import { Action } from '../../ui/Action';
import { Status } from '../../ui/Status';
import { flag, type Field, type Values } from '../../ui/fields';
import { formOf, parametersOf, type Entry } from './entries';
import { ROOT, type Kind } from './kinds';

const NEEDS: Need = ['Mapping.Modify', '/mapping/notifications'];

/** Returns the properties of the action that adds an entry, or edits `entry`. */
function saving(kind: Kind, entry?: Entry) {
  const initial = formOf(entry);
  const fields: Field[] = [
    { name: 'name', label: 'Name', required: true, when: () => !entry },
    ...kind.fields.map((field) =>
      field.name === 'secret' ? { ...field, options: initial.secret?.split(','), when: () => Boolean(initial.secret) } : field,
    ),
    { name: 'comment', label: 'Comment' },
    flag('disable', 'Disabled'),
  ];
  const request = (values: Values): ApiRequest => ({
    method: entry ? 'PUT' : 'POST',
    path: entry ? kind.path + route`/${entry.name}` : kind.path,
    params: parametersOf(entry, values),
  });
  return { needs: NEEDS, fields, initial, request, cli: (values: Values) => pvesh(request(values), ['password', 'secret']) };
}

export function AddEntry({ kind }: { kind: Kind }): VNode {
  return <Action label={`Add ${kind.noun}`} confirm="Add" {...saving(kind)} />;
}

export function EntryActions({ kind, entry: { name, origin, type } }: { kind: Kind; entry: Entry }): VNode {
  const path = kind.path + route`/${name}`;
  const { data, error } = useQuery<Entry>(path, { seconds: 30 });
  const removal = origin === 'user-created' ? 'Remove' : 'Reset';
  return (
    <>
      <Action
        label="Edit"
        title={`Edit ${kind.noun} ${name}`}
        confirm="Save"
        unavailable={!data && (error?.message ?? 'The entry is being read.')}
        {...saving(kind, data)}
      />
      {type && (
        <Action
          label="Test"
          title={`Send a test message to ${name}`}
          confirm="Send"
          request={() => ({ method: 'POST', path: ROOT + route`/targets/${name}/test` })}
          result={() => <Status tone="good">The target has accepted the message.</Status>}
        >
          <p>The node that serves this page sends the message.</p>
        </Action>
      )}
      {origin !== 'builtin' && (
        <Action
          label={removal}
          title={`${removal} ${kind.noun} ${name}`}
          kind="danger"
          needs={NEEDS}
          request={() => ({ method: 'DELETE', path })}
        />
      )}
    </>
  );
}
