import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import { denial, ROOT_EQUIVALENT } from '../../api/rights';
import { parameter } from '../../frame/router';
import { Failure, featurePlaceholder } from '../../ui/Layout';
import { Devices } from './Devices';
import { History, LimitSection, type Limit } from './History';
import { Nodes } from './Nodes';
import { Pending } from './Pending';
import { Messages } from './Results';
import { TextEditor } from './TextEditor';
import { PENDING, type Change } from './fence';
import './fencing.css';

export default function FencingPage(): VNode {
  const pending = useQuery<Change>(PENDING);
  const limit = useQuery<Limit>('cluster/fence/limit');
  const editsText = parameter('view') === 'text' && !denial(ROOT_EQUIVALENT);
  const placeholder = featurePlaceholder(limit);
  if (placeholder) {
    return placeholder;
  }
  return (
    <>
      <Messages tone="bad" messages={limit.data?.refusal ? [`Fencing is suspended: ${limit.data.refusal}`] : []} />
      {pending.error?.status ? <Failure error={pending.error} /> : null}
      {pending.data?.staged ? <Pending change={pending.data} /> : null}
      {!editsText && <Nodes />}
      {editsText ? <TextEditor change={pending.data} /> : <Devices staged={Boolean(pending.data?.staged)} />}
      <History />
      <LimitSection query={limit} />
    </>
  );
}
