import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ApiError, http } from '../api/http';
import { completeLogin, login, user, type Challenge } from '../api/session';
import { Dialog } from '../ui/Dialog';
import { Fields } from '../ui/Form';
import { Buttons, Failure } from '../ui/Layout';
import { Notice } from '../ui/Status';
import { validate, type Field, type Values } from '../ui/fields';

interface Realm {
  realm: string;
  comment?: string;
  default?: number;
}

const BUILT_IN: Realm[] = [
  { realm: 'pam', comment: 'Linux accounts' },
  { realm: 'pve', comment: 'cluster accounts' },
];

const SECOND_FACTOR: Field[] = [
  { name: 'code', label: 'TOTP code or recovery key', required: true, autocomplete: 'one-time-code' },
];

function credentials(realms: Realm[]): Field[] {
  const options = realms.map(({ realm, comment = BUILT_IN.find((one) => one.realm === realm)?.comment }) => ({
    value: realm,
    label: comment ? `${realm} (${comment})` : realm,
  }));
  return [
    { name: 'username', label: 'User', required: true, autocomplete: 'username' },
    { name: 'password', label: 'Password', type: 'password', required: true, autocomplete: 'current-password' },
    { name: 'realm', label: 'Realm', required: true, options },
  ];
}

/** Asks for the credentials, at first and when the session has expired. */
export function LoginDialog(): VNode {
  const [realms, setRealms] = useState(BUILT_IN);
  const [typed, setTyped] = useState<Values>({ username: user.value });
  const [challenge, setChallenge] = useState<Challenge | undefined>(undefined);
  const [errors, setErrors] = useState<Values>({});
  const [failure, setFailure] = useState<ApiError | undefined>(undefined);
  const [busy, setBusy] = useState(false);

  useEffect(() => {
    // If this fails, the login reports that the node is not responding.
    http<Realm[]>({ method: 'GET', path: 'access/domains' }).then(setRealms, () => undefined);
  }, []);

  const fields = challenge ? SECOND_FACTOR : credentials(realms);
  const values: Values = { realm: realms.find((one) => one.default)?.realm ?? 'pam', ...typed };

  const submit = async () => {
    const problems = validate(fields, values);
    setErrors(problems);
    setFailure(undefined);
    if (busy || Object.keys(problems).length > 0) {
      return;
    }
    const { username = '', realm = '', password = '', code = '' } = values;
    setBusy(true);
    try {
      if (challenge) {
        await completeLogin(challenge, code);
      } else {
        setChallenge(await login(username, realm, password));
      }
    } catch (thrown) {
      setFailure(ApiError.of(thrown));
    }
    setTyped({ ...typed, password: '', code: '' });
    setBusy(false);
  };

  return (
    <Dialog key={challenge ? 'factor' : 'password'} title={challenge ? 'Second factor' : 'Log in to Quorate'}>
      <form
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          void submit();
        }}
      >
        {user.value && <Notice tone="info">Your session has ended. Log in again to continue; your input is kept.</Notice>}
        <Fields
          fields={fields}
          values={values}
          errors={errors}
          onChange={(name, value) => setTyped({ ...typed, [name]: value })}
        />
        {failure && <Failure error={failure} />}
        <Buttons>
          {challenge && (
            <button type="button" onClick={() => setChallenge(undefined)}>
              Back
            </button>
          )}
          <button type="submit" class="primary" aria-disabled={busy}>
            {challenge ? 'Confirm' : 'Log in'}
          </button>
        </Buttons>
      </form>
    </Dialog>
  );
}
