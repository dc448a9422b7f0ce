import type { VNode } from 'preact';
import { shellCommand } from '../../api/commands';
import { useQuery } from '../../api/query';
import { denial, ROOT_EQUIVALENT } from '../../api/rights';
import { Action, Button } from '../../ui/Action';
import { Diff, Editor } from '../../ui/Editor';
import { Failure, Loaded, Section } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { bytes, count, sentence, time } from '../../ui/format';
import { DiscardButton, obstacleOf, Outdated, Problems } from './Drafting';
import { RenameAndDelete, Upload } from './EntryActions';
import { useEditing, useLiveCheck } from './editing';
import { blobOf, contentRoute, FILES, FORCE, procedureOf, type Content, type Item, type Verdict } from './files';

interface Props {
  path: string;
  /** Undefined if the file does not exist. */
  item?: Item;
}

function download(name: string, content: Content): void {
  const anchor = document.createElement('a');
  anchor.download = name;
  anchor.href = URL.createObjectURL(blobOf(content));
  anchor.click();
  URL.revokeObjectURL(anchor.href);
}

function Validity({ verdict }: { verdict: Verdict }): VNode {
  if (!verdict.checked) {
    return <span class="quiet">Quorate has no validation for this file.</span>;
  }
  return verdict.total === 0 ? (
    <Status tone="good">No problems found</Status>
  ) : (
    <>
      <Problems problems={verdict.problems} />
      {verdict.total > verdict.problems.length && <p class="quiet">{count(verdict.total, 'problem')} in total.</p>}
    </>
  );
}

function Guard({ path, item }: Props): VNode | null {
  const procedure = procedureOf(path);
  if (procedure) {
    return (
      <Notice tone="info">
        {procedure.reason} <a href={procedure.href}>{procedure.title}</a>.
      </Notice>
    );
  }
  const reason = item?.generated ? 'The node generates this file.' : item?.guard;
  return reason ? <Notice tone="info">{sentence(reason)}</Notice> : null;
}

function FileEditor({ path, item, file }: Props & { file?: Content }): VNode {
  const name = path.split('/').at(-1)!;
  const binary = file?.encoding === 'base64';
  const editing = useEditing(`file ${path}`, { content: binary ? '' : (file?.content ?? ''), digest: file?.digest });
  const { text, draft, stored } = editing;
  const writable = !item?.generated && !item?.guard && !procedureOf(path);
  const shown = !binary || draft !== undefined;
  const check = useLiveCheck<Verdict>(writable && shown ? text : null, (content) => ({
    method: 'POST',
    path: `${FILES}/check`,
    params: { path },
    upload: new Blob([content]),
  }));
  const unsaved = draft !== undefined && 'Save or discard your changes first.';
  const actions = (
    <>
      {writable && shown && (
        <>
          <Action
            label="Save"
            title={`Save ${path}`}
            kind="primary"
            wide
            unavailable={obstacleOf(editing)}
            fields={check.data?.checked === 0 ? [] : [FORCE]}
            request={({ force }) => ({
              method: 'PUT',
              path: `${FILES}/content`,
              params: { path, force, digest: stored.digest, create: file ? 0 : 1 },
              upload: new Blob([text]),
            })}
            cli={() => `${shellCommand('tree:put', path)} < FILE`}
          >
            <Diff label="Your changes" before={stored.content} after={text} />
            <Problems problems={(!check.pending && check.data?.problems) || []} />
          </Action>
          <DiscardButton editing={editing} />
        </>
      )}
      {file && <Button label="Download" onClick={() => download(name, file)} />}
      {file && writable && (
        <>
          <Upload path={path} digest={file.digest} unavailable={unsaved} />
          <RenameAndDelete path={path} digest={file.digest} unavailable={unsaved} />
        </>
      )}
    </>
  );
  return (
    <Section title={name} actions={actions}>
      <p class="quiet">
        {file ? bytes(file.size) : `This file does not exist.${writable ? ' Saving creates it.' : ''}`}
        {item && !item.generated && `, modified ${time(item.mtime)}`} {draft && <Status tone="warn">Unsaved changes</Status>}{' '}
        {!!check.data?.total && <Status tone="warn">{count(check.data.total, 'problem')}, listed below</Status>}
      </p>
      <Guard path={path} item={item} />
      {binary && <Notice tone="info">This file is not UTF-8 text. To change it, download it and upload the new version.</Notice>}
      {draft && editing.outdated && <Outdated editing={editing} draft={draft} />}
      {shown && (
        <Editor label="Content" text={text} onChange={writable ? editing.change : undefined} problems={check.data?.problems} />
      )}
      <div aria-live="polite">
        {check.error && <Failure error={check.error} />}
        {check.data && <Validity verdict={check.data} />}
      </div>
    </Section>
  );
}

export function FileView({ path, item }: Props): VNode {
  const denied = denial(ROOT_EQUIVALENT);
  const query = useQuery<Content>(denied ? null : contentRoute(path));
  if (denied) {
    return (
      <Section title={path.split('/').at(-1)!}>
        <p class="quiet">{item ? `${bytes(item.size)}, modified ${time(item.mtime)}` : 'This file does not exist.'}</p>
        <Notice tone="info">The content is not shown, because files can contain secrets. {denied}</Notice>
      </Section>
    );
  }
  return (
    <Loaded<Content | null> query={query.error?.status === 404 ? { data: null } : query}>
      {(file) => <FileEditor path={path} item={item} file={file ?? undefined} />}
    </Loaded>
  );
}
