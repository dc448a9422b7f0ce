/** The join information, and the requests that create or join a cluster. */

import { command } from '../../api/commands';
import type { Params } from '../../api/http';
import { filled, type Values } from '../../ui/fields';

export interface JoinInformation {
  address: string;
  fingerprint: string;
  token: string;
}

/** The join information is the command that joins, so one text serves the form and a shell. */
export function formatJoinInformation({ address, fingerprint, token }: JoinInformation): string {
  return command(['pvecm', 'add', address], { fingerprint, token });
}

/** Accepts the result of {@link formatJoinInformation} and the output of `pvecm token`, also with added line breaks. */
export function parseJoinInformation(text: string): JoinInformation | undefined {
  const [, address, fingerprint, token] =
    /\badd\s+'?([^\s']+)'?\s+--fingerprint\s+((?:[\da-f]{2}:){31}[\da-f]{2})\s+--token[\s=]+(\S+)/i.exec(text) ?? [];
  return address && fingerprint && token ? { address, fingerprint, token } : undefined;
}

/** Returns the problem of pasted join information; empty if it has none. */
export function checkJoinInformation(text: string): string {
  if (!parseJoinInformation(text)) {
    return 'This is not complete join information. On a member, select "Join information" or run "pvecm token", and copy the text.';
  }
  return /--token[\s=]+\S+\s+--/.test(text) ? 'Remove the options after the token, and enter them in the fields below.' : '';
}

/** Returns the links, the node ID and the votes. */
export function nodeParams(values: Values): Values {
  return filled(Object.fromEntries(Object.entries(values).filter(([name]) => /^(link\d|nodeid|votes)$/.test(name))));
}

/** Returns the parameters of `POST /cluster/config/join`. */
export function joinParams(values: Values): Params {
  const pasted = parseJoinInformation(values.information ?? '');
  const target =
    values.method === 'password'
      ? { hostname: values.hostname, fingerprint: values.fingerprint, password: values.password }
      : { hostname: pasted?.address, fingerprint: pasted?.fingerprint, token: pasted?.token };
  return { ...target, ...nodeParams(values), force: values.force === '1' ? 1 : undefined };
}

/** Without a token, `pvecm add` prompts for the password. */
export function joinCommand(values: Values): string {
  const { hostname, fingerprint, token, force } = joinParams(values);
  const options = {
    fingerprint: fingerprint || 'FINGERPRINT',
    token: values.method === 'password' ? undefined : (token ?? 'TOKEN'),
  };
  return command(['pvecm', 'add', String(hostname || 'HOST'), ...(force ? ['--force'] : [])], {
    ...options,
    ...nodeParams(values),
  });
}
