import type { VNode } from 'preact';
import { pvesh } from '../../api/commands';
import { type ApiRequest } from '../../api/http';
import { useQuery } from '../../api/query';
import { requestTo, type Reply } from '../../api/routes';
import { Action, ActionDialog, Button } from '../../ui/Action';
import { Command, Copy } from '../../ui/Copy';
import { openDialog } from '../../ui/Dialog';
import { Loaded, Section } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { filled, valuesOf, type Field, type Values } from '../../ui/fields';
import { time } from '../../ui/format';
import { factorName, lockOf, pveum, type Enrollment, type Factor, type User } from './accounts';
import { ownPassword, toManage } from './needs';
import { qrDrawing, randomSecret, totpUri } from './totp';
import './access.css';

const DESCRIPTION: Field = { name: 'description', label: 'Device name', placeholder: 'Phone' };

const COLUMNS: Column<Factor>[] = [
  { title: 'Type', value: factorName },
  { title: 'Device', wrap: true, value: (factor) => factor.description },
  { title: 'Created', value: (factor) => time(factor.created || undefined) },
  { title: 'State', cell: ({ enable }) => <Status tone={enable ? 'good' : 'quiet'}>{enable ? 'Enabled' : 'Disabled'}</Status> },
];

/** `pvesh` acts as root@pam, which needs no password. */
function asRoot(request: ApiRequest): string {
  return pvesh({ ...request, params: { ...request.params, password: undefined } }, ['totp']);
}

/** Black on white in both themes, because some scanners cannot read an inverted code. */
function QrCode({ text }: { text: string }): VNode {
  const { size, path } = qrDrawing(text);
  return (
    <svg
      class="qr-code"
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label="QR code of the secret"
      shape-rendering="crispEdges"
    >
      <rect width={size} height={size} fill="#fff" />
      <path d={path} fill="#000" />
    </svg>
  );
}

function enrollTotp(userid: string): void {
  const secret = randomSecret();
  const totp = totpUri(userid, secret);
  const request = (values: Values): ApiRequest =>
    requestTo('POST access/tfa/{userid}', {
      type: 'totp',
      totp,
      ...filled({ ...values, value: values.value?.replaceAll(' ', '') ?? '' }),
      userid,
    });
  const code: Field = { name: 'value', label: 'Current code', required: true, autocomplete: 'one-time-code' };
  openDialog((close) => (
    <ActionDialog
      close={close}
      label="Add"
      title={`Add TOTP for ${userid}`}
      fields={[DESCRIPTION, code, ...ownPassword('password')]}
      request={request}
      cli={(values) => asRoot(request(values))}
    >
      <p>Scan the code with an authenticator app, or enter the secret there. This dialog has a new secret each time it opens.</p>
      <QrCode text={totp} />
      <Copy label="Secret" text={secret} />
    </ActionDialog>
  ));
}

function AddRecoveryKeys({ userid, exist }: { userid: string; exist: boolean }): VNode {
  const request = (values: Values): ApiRequest => requestTo('POST access/tfa/{userid}', { type: 'recovery', ...values, userid });
  return (
    <Action<Reply<'POST access/tfa/{userid}'>>
      label="Add recovery keys"
      title={`Add recovery keys for ${userid}`}
      confirm="Generate"
      unavailable={exist && 'Remove the existing recovery keys first.'}
      fields={ownPassword('password')}
      request={request}
      cli={(values) => asRoot(request(values))}
      result={({ recovery = [] }) => (
        <>
          <Notice tone="warn">Store these keys in a safe place now. They are not shown again.</Notice>
          <Copy label="Recovery keys" text={recovery.join('\n')} />
        </>
      )}
    >
      <p>Each key replaces the TOTP code for one login. Without a TOTP factor, every login uses up a key.</p>
    </Action>
  );
}

function FactorActions({ userid, factor }: { userid: string; factor: Factor }): VNode {
  const name = `${factor.type === 'recovery' ? 'the recovery keys' : `the factor ${factor.description ?? factor.id}`} of ${userid}`;
  return (
    <>
      {factor.type !== 'recovery' && (
        <Action
          label="Edit"
          title={`Edit ${name}`}
          confirm="Save"
          fields={[DESCRIPTION, { name: 'enable', label: 'Enabled', type: 'checkbox' }, ...ownPassword('password')]}
          initial={valuesOf(factor)}
          request={(params) => requestTo('PUT access/tfa/{userid}/{id}', { ...params, userid, id: factor.id })}
          cli={(params) => asRoot(requestTo('PUT access/tfa/{userid}/{id}', { ...params, userid, id: factor.id }))}
        />
      )}
      <Action
        label="Remove"
        title={`Remove ${name}`}
        kind="danger"
        fields={ownPassword('password')}
        request={(params) => requestTo('DELETE access/tfa/{userid}/{id}', { ...params, userid, id: factor.id })}
        cli={() => pveum('user tfa delete', [userid], { id: factor.id })}
      >
        <p>The login asks for a second factor as long as the user has any, including recovery keys.</p>
      </Action>
    </>
  );
}

/** The second factors of a user that the caller may manage. */
export function Factors({ account }: { account: User }): VNode {
  const { userid } = account;
  const query = useQuery<Enrollment[]>('access/tfa');
  const enrollment = query.data?.find((one) => one.userid === userid);
  const factors = enrollment?.entries ?? [];
  const lock = lockOf(enrollment, Date.now() / 1000);
  const actions = (
    <>
      {lock && (
        <Action
          label="Unlock"
          title={`Unlock the second factors of ${userid}`}
          needs={toManage(account)}
          request={() => requestTo('PUT access/users/{userid}/unlock-tfa', { userid })}
          cli={() => pveum('user tfa unlock', [userid])}
        />
      )}
      <Button label="Add TOTP" onClick={() => enrollTotp(userid)} />
      <AddRecoveryKeys userid={userid} exist={factors.some(({ type }) => type === 'recovery')} />
    </>
  );
  return (
    <Section title="Second factors" actions={actions}>
      {lock && <Notice tone="warn">{lock}, because of too many failed logins.</Notice>}
      <Loaded query={query}>
        {() => (
          <Table
            label="Second factors"
            rows={factors}
            columns={COLUMNS}
            id={({ id }) => id}
            empty="No second factor is enrolled."
            actions={(factor) => <FactorActions userid={userid} factor={factor} />}
          />
        )}
      </Loaded>
      <Command text={pveum('user tfa list', [userid])} />
    </Section>
  );
}
