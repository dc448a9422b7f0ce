import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { quote, shellCommand } from '../../api/commands';
import { ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo } from '../../api/routes';
import { navigate } from '../../frame/router';
import { Action, ActionDialog, Button } from '../../ui/Action';
import { Dialog, openDialog } from '../../ui/Dialog';
import { Buttons } from '../../ui/Layout';
import { Notice } from '../../ui/Status';
import { bytes } from '../../ui/format';
import { clean, fileLink, FILES, FORCE, join, MAX_FILE_BYTES, parentOf } from './files';

interface Props {
  path: string;
  /** Of a file. */
  digest?: string;
  unavailable?: string | false;
}

export function RenameAndDelete({ path, digest, unavailable }: Props): VNode {
  const common = { needs: ROOT_EQUIVALENT, unavailable };
  return (
    <>
      <Action
        {...common}
        label="Rename"
        title={`Rename ${path}`}
        fields={[{ name: 'target', label: 'New path', required: true }, ...(digest ? [FORCE] : [])]}
        initial={{ target: path }}
        request={(values) => requestTo('POST cluster/files/rename', { ...values, path, digest })}
        cli={({ target = '' }) => shellCommand('tree:mv', path, target)}
        onDone={(_, { target = '' }) => navigate(fileLink(clean(target)))}
      />
      <Action
        {...common}
        label="Delete"
        title={`Delete ${path}`}
        kind="danger"
        request={() => requestTo('DELETE cluster/files/entry', { path, digest })}
        cli={() => shellCommand('tree:rm', path)}
        onDone={() => navigate(fileLink(parentOf(path)))}
      >
        <p>It is deleted on all nodes.{digest && ' You can restore it from the history.'}</p>
      </Action>
    </>
  );
}

function UploadDialog({ path, digest, file, close }: Props & { file: File; close: () => void }): VNode {
  if (file.size > MAX_FILE_BYTES) {
    return (
      <Dialog title={`Upload ${file.name}`} onClose={close}>
        <Notice tone="bad">
          The file has {file.size.toLocaleString('en')} bytes. A file in the cluster file system can have at most{' '}
          {bytes(MAX_FILE_BYTES)}.
        </Notice>
        <Buttons>
          <button type="submit" onClick={close}>
            Close
          </button>
        </Buttons>
      </Dialog>
    );
  }
  return (
    <ActionDialog
      close={close}
      label="Upload"
      title={`Upload ${file.name} to /${path}`}
      fields={[{ name: 'path', label: 'Path', required: true, disabled: digest !== undefined }, FORCE]}
      initial={{ path: digest ? path : join(path, file.name) }}
      request={(values) => ({
        method: 'PUT',
        path: `${FILES}/content`,
        params: { ...values, digest, create: digest ? 0 : 1 },
        upload: file,
      })}
      cli={(values) => `${shellCommand('tree:put', values.path ?? '')} < ${quote(file.name)}`}
      onDone={(_, values) => navigate(fileLink(clean(values.path ?? '')))}
    >
      <p>
        {bytes(file.size)} {digest ? 'replace the current content.' : 'are saved as a new file.'}
      </p>
    </ActionDialog>
  );
}

/** Replaces the file with the digest, or else adds a file to the directory. */
export function Upload(props: Props): VNode {
  const input = useRef<HTMLInputElement>(null);
  const chosen = ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
    const file = currentTarget.files?.[0];
    currentTarget.value = '';
    if (file) {
      openDialog((close) => <UploadDialog {...props} file={file} close={close} />);
    }
  };
  return (
    <>
      <Button label="Upload" needs={ROOT_EQUIVALENT} unavailable={props.unavailable} onClick={() => input.current?.click()} />
      <input ref={input} type="file" hidden onChange={chosen} />
    </>
  );
}
