/** Parts that the editors of files and of corosync.conf share. */

import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { Button } from '../../ui/Action';
import { Dialog, openDialog } from '../../ui/Dialog';
import { Diff, type LineProblem } from '../../ui/Editor';
import { Buttons } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import type { Draft, Editing } from './editing';
import './files.css';
import { mergeEdits } from './merge';

export function Problems({ problems }: { problems: LineProblem[] }): VNode | null {
  return problems.length === 0 ? null : (
    <ul class="file-list" aria-label="Problems">
      {problems.map(({ line, severity, message }, index) => (
        <li key={index}>
          <Status tone={severity === 'error' ? 'bad' : 'warn'}>
            {severity === 'error' ? 'Error' : 'Warning'}
            {line !== undefined && ` in line ${line}`}: {message}
          </Status>
        </li>
      ))}
    </ul>
  );
}

export function DiscardButton({ editing }: { editing: Editing }): VNode {
  const ask = (close: () => void) => (
    <Dialog title="Discard your changes?" onClose={close} wide>
      <Diff label="Your changes" before={editing.draft?.base.content ?? ''} after={editing.text} />
      <Buttons>
        <button type="button" onClick={close}>
          Cancel
        </button>
        <button
          type="submit"
          class="danger"
          onClick={() => {
            editing.discard();
            close();
          }}
        >
          Discard
        </button>
      </Buttons>
    </Dialog>
  );
  return <Button label="Discard" unavailable={!editing.draft && 'There are no changes.'} onClick={() => openDialog(ask)} />;
}

/** Shows what has happened to the stored text since the user started, and offers ways to continue. */
export function Outdated({ editing, draft }: { editing: Editing; draft: Draft }): VNode {
  const { content, digest } = editing.stored;
  const removed = digest === undefined;
  const merged = useMemo(
    () => (removed ? undefined : mergeEdits(draft.base.content, draft.text, content)),
    [removed, draft, content],
  );
  return (
    <>
      <Notice tone="warn">
        <p>
          {removed
            ? 'The file was deleted or renamed while you were editing it.'
            : 'The file has changed while you were editing it, as shown below.'}{' '}
          {!removed &&
            merged === undefined &&
            'Both changes affect the same lines. Take over what you need, and keep your version.'}
        </p>
        <Buttons>
          {merged !== undefined && <Button label="Combine both changes" kind="primary" onClick={() => editing.rebase(merged)} />}
          <Button label="Keep my version" onClick={() => editing.rebase(draft.text)} />
        </Buttons>
      </Notice>
      {!removed && (
        <>
          <h3>The other change</h3>
          <Diff label="The other change" before={draft.base.content} after={content} />
          <h3>Your version</h3>
        </>
      )}
    </>
  );
}

/** Returns why a draft cannot be saved yet; false if it can. */
export function obstacleOf({ draft, outdated }: Editing): string | false {
  return draft ? outdated && 'The file has changed; first decide how to continue.' : 'There are no changes.';
}
