import type { VNode } from 'preact';
import { Notice } from '../../ui/Status';
import { sentence } from '../../ui/format';
import { describeQuorum, type Explanation } from './explanation';

function Items({ title, items }: { title: string; items: string[] }): VNode | null {
  return items.length === 0 ? null : (
    <div>
      <h3>{title}</h3>
      <ul class="cluster-list">
        {items.map((item) => (
          <li key={item}>{item}</li>
        ))}
      </ul>
    </div>
  );
}

/** The verdict of a real or a hypothetical vote tally, with its consequences and remedies. */
export function Outlook({ explanation }: { explanation: Explanation }): VNode {
  const { tone, text } = describeQuorum(explanation);
  return (
    <>
      <Notice tone={tone}>
        <strong>{text}</strong> {sentence(explanation.reason)}
      </Notice>
      <Items title="Blocked" items={explanation.blocked} />
      <Items title="Remedies, fastest first" items={explanation.remedies} />
    </>
  );
}
