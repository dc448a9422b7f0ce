import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { command } from '../../api/commands';
import { ROOT_EQUIVALENT } from '../../api/rights';
import { ActionDialog, Button } from '../../ui/Action';
import { openDialog } from '../../ui/Dialog';
import { FileField } from '../../ui/Form';
import { Notice } from '../../ui/Status';
import { filled, type Field, type Values } from '../../ui/fields';
import { problemOfJar } from './status';

const FIELDS: Field[] = [
  {
    name: 'sha256',
    label: 'SHA-256 digest',
    help: 'Optional. The file is refused if it has another digest.',
    check: (value) => (/^[0-9a-f]{64}$/i.test(value) ? '' : 'Enter 64 hexadecimal digits.'),
  },
];

function InstallDialog({ close }: { close: () => void }): VNode {
  const [file, setFile] = useState<File | undefined>(undefined);
  const [problem, setProblem] = useState('');

  const choose = (chosen: File | undefined) => {
    setFile(chosen);
    setProblem(problemOfJar(chosen));
  };
  const request = (values: Values) => {
    if (problemOfJar(file)) {
      choose(file);
      throw new Error('Nothing was uploaded.');
    }
    return { method: 'POST' as const, path: 'cluster/plugins', params: filled(values), upload: file };
  };
  return (
    <ActionDialog
      close={close}
      label="Install"
      title="Install or update a plugin"
      fields={FIELDS}
      request={request}
      cli={(values) => command(['quorate', 'plugin', 'install', file?.name ?? 'FILE'], filled(values))}
    >
      <p>The nodes are updated one at a time. If one fails its health check, all nodes are rolled back.</p>
      <Notice tone="warn">A plugin runs with all rights of the node's process. Install only code that you trust.</Notice>
      <FileField label="JAR file or product archive" accept={['.jar', '.zip']} error={problem} onChange={choose} />
    </ActionDialog>
  );
}

export function Install(): VNode {
  const open = () => openDialog((close) => <InstallDialog close={close} />);
  return <Button label="Install plugin" kind="primary" needs={ROOT_EQUIVALENT} onClick={open} />;
}
