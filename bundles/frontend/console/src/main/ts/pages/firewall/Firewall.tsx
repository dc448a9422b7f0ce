import type { ComponentChildren, VNode } from 'preact';
import { useQuery } from '../../api/query';
import { denial, ROOT_EQUIVALENT } from '../../api/rights';
import type { Reply } from '../../api/routes';
import { Columns, Facts, featurePlaceholder, Section } from '../../ui/Layout';
import { Notice } from '../../ui/Status';
import { fileLink } from '../files/files';
import { Options } from './Options';
import { Rules } from './Rules';
import type { Scope } from './scope';

const SHOWN_PROBLEMS = 10;

function Problems({ scope }: { scope: Scope }): VNode | null {
  const { data = [] } = useQuery<Reply<'GET cluster/firewall/problems'>>(`${scope.route}/problems`);
  return data.length === 0 ? null : (
    <Notice tone="warn">
      {data.slice(0, SHOWN_PROBLEMS).map(({ file, line, message }) => (
        <p key={`${line} ${message}`}>
          {file}, line {line}: {message}
        </p>
      ))}
      {data.length > SHOWN_PROBLEMS && <p>The file has more problems.</p>}
    </Notice>
  );
}

function Definitions({ scope: { kind, route, file } }: { scope: Scope }): VNode {
  const aliases = useQuery<Reply<'GET cluster/firewall/aliases'>>(kind === 'node' ? null : `${route}/aliases`).data;
  const sets = useQuery<Reply<'GET cluster/firewall/ipset'>>(kind === 'node' ? null : `${route}/ipset`).data;
  const groups = useQuery<Reply<'GET cluster/firewall/groups'>>(kind === 'cluster' ? `${route}/groups` : null).data;
  const listed = (names?: string[]) => names && (names.join(', ') || <span class="quiet">None</span>);
  const where = (path: string) => (denial(ROOT_EQUIVALENT) ? path : <a href={fileLink(path)}>{path}</a>);
  return (
    <Section title="Aliases, IP sets and groups">
      {(aliases ?? sets ?? groups) && (
        <Facts
          items={{
            Aliases: listed(aliases?.map(({ name, cidr }) => `${name} (${cidr})`)),
            'IP sets': listed(sets?.map(({ name }) => `+${name}`)),
            'Security groups': listed(groups?.map(({ group }) => group)),
          }}
        />
      )}
      <p class="quiet lines">
        {kind === 'cluster' ? (
          <>They are edited in the file {where(file)}.</>
        ) : (
          <>
            The rules are stored in {where(file)}, and can use the definitions in {where('firewall/cluster.fw')}.
          </>
        )}
      </p>
    </Section>
  );
}

/** The page of one firewall file. The children show what is enforced. */
export function Firewall({ scope, children }: { scope: Scope; children: ComponentChildren }): VNode {
  const placeholder = featurePlaceholder(useQuery(`${scope.route}/rules`));
  if (placeholder) {
    return placeholder;
  }
  return (
    <>
      <Problems scope={scope} />
      <Rules scope={scope} />
      <Columns>
        <Options scope={scope} />
        {children}
      </Columns>
      <Definitions scope={scope} />
    </>
  );
}
