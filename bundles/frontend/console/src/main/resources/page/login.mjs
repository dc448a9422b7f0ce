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
      await client.login(user.value, realm.value, password.value);
      entered();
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

function realms(all) {
  return all.map(({ realm, comment }) => element('option', { value: realm }, comment ? `${realm}: ${comment}` : realm));
}
