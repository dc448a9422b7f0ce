import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { command } from '../../api/commands';
import { API, entriesOf, type ApiRequest } from '../../api/http';
import { useQuery } from '../../api/query';
import type { StorageResource } from '../../api/resources';
import { denial } from '../../api/rights';
import { ActionDialog, Button } from '../../ui/Action';
import { openDialog } from '../../ui/Dialog';
import { FileField } from '../../ui/Form';
import { Notice } from '../../ui/Status';
import type { Field, Values } from '../../ui/fields';
import { bytes } from '../../ui/format';
import { storagePath, type Volume } from './choices';
import { checksumOf, contentOf, EXTENSIONS, extensionsOf, problemOfUpload } from './uploads';

const CHECKSUM: Field = {
  name: 'checksum',
  label: 'Checksum',
  help: 'Optional. The node discards the file if its SHA-2, SHA-1 or MD5 digest differs.',
  check: (value) => (checksumOf(value) ? '' : 'Enter the complete digest; for SHA-256, it has 64 hexadecimal digits.'),
};

function UploadDialog({ storage, close }: { storage: StorageResource; close: () => void }): VNode {
  const [file, setFile] = useState<File | undefined>(undefined);
  const [problem, setProblem] = useState('');
  const [share, setShare] = useState<number | undefined>(undefined);
  const [cancellation] = useState(() => new AbortController());
  useEffect(() => () => cancellation.abort(), [cancellation]);
  const volumes = useQuery<Volume[]>(`${storagePath(storage)}/content`, { seconds: 0, events: false }).data;
  const existing =
    file && volumes?.find(({ volid }) => volid.endsWith(`:${contentOf(file.name)}/${file.name.replace(/[^\w.-]/g, '_')}`));
  const refusal = existing && denial(['Datastore.Allocate', `/storage/${storage.storage}`]);

  const path = `${storagePath(storage)}/upload`;
  const params = ({ checksum = '' }: Values) => ({ content: contentOf(file?.name ?? '.iso'), ...checksumOf(checksum) });
  const choose = (chosen: File | undefined) => {
    setFile(chosen);
    setProblem(problemOfUpload(storage, chosen));
  };
  const request = (values: Values): ApiRequest => {
    if (!file || problem || refusal) {
      choose(file);
      throw new Error('Nothing was uploaded.');
    }
    return {
      method: 'POST',
      path,
      params: params(values),
      transfer: { file, signal: cancellation.signal, onProgress: setShare },
    };
  };
  const cli = (values: Values) => {
    const parts = entriesOf({ ...params(values), filename: `@${file?.name ?? 'FILE'}` }).flatMap((part) => [
      '-F',
      part.join('='),
    ]);
    return command(['curl', '-H', 'Authorization: PVEAPIToken=TOKEN', ...parts, location.origin + API + path]);
  };
  const sending = share !== undefined;
  return (
    <ActionDialog
      close={close}
      label="Upload"
      title={`Upload a file to ${storage.storage} on ${storage.node}`}
      fields={[{ ...CHECKSUM, disabled: sending }]}
      request={request}
      cli={cli}
    >
      {file && sending && (
        <div>
          <progress aria-label="Upload" value={share} />
          <p>
            {bytes(share * file.size)} of {bytes(file.size)} sent. Closing this dialog cancels the upload.
          </p>
        </div>
      )}
      {existing && (
        <Notice tone="warn">
          {existing.volid} already exists. The upload replaces it, unless a guest uses it. {refusal}
        </Notice>
      )}
      <FileField
        label="File"
        accept={Object.values(EXTENSIONS).flat()}
        help={extensionsOf(storage).join(', ')}
        error={problem}
        disabled={sending}
        onChange={choose}
      />
    </ActionDialog>
  );
}

/** Uploads an ISO image, a container template or a disk image. */
export function Upload({ storage }: { storage: StorageResource }): VNode {
  return (
    <Button
      label="Upload"
      needs={['Datastore.AllocateTemplate', `/storage/${storage.storage}`]}
      unavailable={extensionsOf(storage).length === 0 && 'This storage allows none of the content types iso, vztmpl and import.'}
      onClick={() => openDialog((close) => <UploadDialog storage={storage} close={close} />)}
    />
  );
}
