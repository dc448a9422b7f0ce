/** The ticket of the user, in the cookie where the API looks for it. A ticket is `PVE:USER:TIME::SIGNATURE`. */

const NAME = 'PVEAuthCookie';
const ONLY_HERE = 'Path=/; Secure; SameSite=Strict';

/** Empty if there is none. `jar` is the document. */
export function ticket(jar) {
  const cookie = jar.cookie.split('; ').find(text => text.startsWith(`${NAME}=`));
  return cookie ? decodeURIComponent(cookie.slice(NAME.length + 1)) : '';
}

export function keep(jar, text) {
  jar.cookie = `${NAME}=${encodeURIComponent(text)}; ${ONLY_HERE}`;
}

export function forget(jar) {
  jar.cookie = `${NAME}=; ${ONLY_HERE}; Max-Age=0`;
}

/** Whose it is. */
export function userOf(text) {
  return text.split(':')[1] ?? '';
}
