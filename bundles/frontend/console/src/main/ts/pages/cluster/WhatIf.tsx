import type { VNode } from 'preact';
import { command, pvesh } from '../../api/commands';
import { withQuery } from '../../api/http';
import { useQuery } from '../../api/query';
import { here, navigate, parameter } from '../../frame/router';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Outlook } from './Outlook';
import { isDevice, type Explanation, type VoteSource } from './explanation';
import { EXPLAIN } from './queries';

function paramsOf(failed: VoteSource[]): { without?: string; 'without-device'?: number } {
  const nodes = failed.filter((source) => !isDevice(source)).map(({ name }) => name);
  return { without: nodes.join(',') || undefined, 'without-device': failed.some(isDevice) ? 1 : undefined };
}

/** Predicts the quorum after some of the sources, which vote now, have failed at the same time. */
export function WhatIf({ sources }: { sources: VoteSource[] }): VNode {
  const names = parameter('without').split(',');
  const failed = sources.filter((source) =>
    isDevice(source) ? parameter('without-device') === '1' : names.includes(source.name),
  );
  const params = paramsOf(failed);
  const remains = sources.some((source) => !isDevice(source) && !failed.includes(source));
  const query = useQuery<Explanation>(failed.length > 0 && remains ? withQuery(EXPLAIN, params) : null);
  const toggle = (source: VoteSource) =>
    navigate(here(paramsOf(sources.filter((one) => failed.includes(one) !== (one === source)))));
  return (
    <Section title="What if">
      <fieldset class="what-if">
        <legend>Select what fails at the same time. The cluster is not changed.</legend>
        {sources.map((source) => (
          <label key={source.nodeid}>
            <input type="checkbox" checked={failed.includes(source)} onChange={() => toggle(source)} /> {source.name}
          </label>
        ))}
      </fieldset>
      {failed.length > 0 && !remains && <p>No node would remain.</p>}
      {failed.length > 0 && remains && (
        <>
          <Loaded query={query}>{(explanation) => <Outlook explanation={explanation} />}</Loaded>
          {sources.some(isDevice) && !failed.some(isDevice) && (
            <p class="quiet">This assumes that the QDevice or quorum disk votes for the remaining nodes.</p>
          )}
          <Command
            text={failed.some(isDevice) ? pvesh({ method: 'GET', path: EXPLAIN, params }) : command(['pvecm', 'explain'], params)}
          />
        </>
      )}
    </Section>
  );
}
