import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import { ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo, type Reply } from '../../api/routes';
import { here, navigate } from '../../frame/router';
import { Action, Button } from '../../ui/Action';
import { Diff, Editor } from '../../ui/Editor';
import { Loaded, Section } from '../../ui/Layout';
import { Notice } from '../../ui/Status';
import { useDraft } from '../../ui/drafts';
import { lineProblems, PENDING, type Change } from './fence';

type Text = Reply<'GET cluster/fence/pending/content'>;

const COMMAND = 'cp -n /etc/pve/ha/fence.cfg /etc/pve/ha/fence.cfg.new; editor /etc/pve/ha/fence.cfg.new';

/** Edits the staged file. Only this view reads the secrets that are written in it. */
export function TextEditor({ change }: { change?: Change }): VNode {
  const query = useQuery<Text>(`${PENDING}/content`);
  const [draft, setDraft] = useDraft<{ content: string; base: string }>('fence.cfg');
  const stored = query.data;
  const outdated = draft && stored && draft.base !== stored.content;
  const edit = (content: string) =>
    setDraft(content === stored?.content ? undefined : { content, base: draft?.base ?? stored?.content ?? '' });
  const unchanged = !draft && 'The text is unchanged.';
  const actions = (
    <>
      <Button label="Back to the list" onClick={() => navigate(here())} />
      <Button label="Revert" unavailable={unchanged} onClick={() => setDraft(undefined)} />
      <Action
        label="Stage"
        title="Stage the text"
        kind="primary"
        wide
        needs={ROOT_EQUIVALENT}
        unavailable={unchanged}
        request={() => requestTo('PUT cluster/fence/pending', { content: draft?.content, revision: stored?.revision })}
        cli={() => COMMAND}
        onDone={() => setDraft(undefined)}
      >
        {outdated && <Notice tone="warn">Staging replaces the changes that were made to the file while you were editing.</Notice>}
        <Diff label="Changes to stage" before={stored?.content ?? ''} after={draft?.content ?? ''} />
      </Action>
    </>
  );
  return (
    <Section title="ha/fence.cfg.new" actions={actions}>
      {outdated && (
        <Notice tone="warn">
          The file was changed while you were editing. Stage shows the differences; Revert loads the new text.
        </Notice>
      )}
      <Loaded query={query}>
        {({ content, revision }) => (
          <Editor
            label="Fence configuration"
            text={draft?.content ?? content}
            onChange={edit}
            problems={!draft && change?.revision === revision ? lineProblems(change) : []}
          />
        )}
      </Loaded>
      <p class="quiet">
        Each line is <code>device NAME AGENT KEY=VALUE…</code> or <code>connect NAME node=NODE KEY=VALUE…</code>. Devices are
        tried from top to bottom. This file is not private, so enter passwords in the form of their device.
      </p>
    </Section>
  );
}
