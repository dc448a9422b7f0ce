/** The form by which somebody logs in. */

import { element, fill, mark } from './dom.mjs';

const USUAL = [{ realm: 'pam' }, { realm: 'pve' }];

function field(label, control) {
  return element('label', {}, element('span', {}, label), control);
}

/** Shows it in `place`; `entered` is called when the API knows the user. */
export async function showLogin(place, client, why, entered) {
  const user = element('input', { name: 'user', autocomplete: 'username', autocapitalize: 'none', required: true });
  const password = element('input', { name: 'password', type: 'password', autocomplete: 'current-password', required: true });
  const realm = element('select', { name: 'realm' }, ...realms(USUAL));
  const problem = element('p', { role: 'alert' }, ...(why ? [mark('warn', why)] : []));
  const button = element('button', { class: 'main' }, 'Log in');

  async function submit(event) {
    event.preventDefault();
    button.disabled = true;
    try {
      const challenge = await client.login(user.value, realm.value, password.value);
      if (challenge) {
        showSecondFactor(place, client, challenge, entered);
      } else {
        entered();
      }
    } catch (refusal) {
      fill(problem, mark('bad', refusal.message));
      password.value = '';
      password.focus();
    } finally {
      button.disabled = false;
    }
  }

  place.replaceChildren(element('form', { class: 'login', submit },
    element('h1', {}, 'Log in'), field('User', user), field('Realm', realm), field('Password', password), problem, button));
  user.focus();
  const known = await client.get('access/domains').catch(() => USUAL); // the log-in says it if the node does not answer
  fill(realm, ...realms(known));
}

/** Replaces the password form. A challenge expires, so the user can go back for a new one. */
function showSecondFactor(place, client, challenge, entered) {
  const code = element('input', { name: 'code', autocomplete: 'one-time-code', autocapitalize: 'none', required: true });
  const problem = element('p', { role: 'alert' });
  const button = element('button', { class: 'main' }, 'Confirm');
  const back = element('button', { type: 'button', click: () => showLogin(place, client, '', entered) }, 'Back');

  async function submit(event) {
    event.preventDefault();
    button.disabled = true;
    try {
      await client.completeLogin(challenge, code.value);
      entered();
    } catch (refusal) {
      fill(problem, mark('bad', refusal.message));
      code.value = '';
      code.focus();
    } finally {
      button.disabled = false;
    }
  }

  place.replaceChildren(element('form', { class: 'login', submit },
    element('h1', {}, 'Second factor'), field('TOTP code or recovery key', code), problem, button, back));
  code.focus();
}

function realms(all) {
  return all.map(({ realm, comment }) => element('option', { value: realm }, comment ? `${realm}: ${comment}` : realm));
}
