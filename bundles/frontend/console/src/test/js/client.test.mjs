import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Client, Refused, Unreachable } from '../../main/resources/page/client.mjs';

const TICKET = 'PVE:root@pam:65A1::a+b/c=';

/** Answers in turn, and keeps the requests. A document gives back of a cookie only name and value. */
function server(...answers) {
  const asked = [];
  const jar = {
    text: '',
    get cookie() { return this.text.split(';')[0]; },
    set cookie(text) { this.text = text; },
  };
  const fetch = async (path, { method, headers, body }) => {
    asked.push({ path, method, headers, body: String(body ?? '') });
    const { status = 200, ...answer } = answers.shift();
    return { ok: status === 200, status, json: async () => answer };
  };
  const lost = [];
  return { asked, jar, lost, client: new Client(fetch, jar, () => lost.push('lost')) };
}

const entered = { data: { ticket: TICKET, CSRFPreventionToken: 'token' } };

test('who logs in has a cookie for this server only, and changes carry the token', async () => {
  const { asked, jar, client } = server(entered, { data: null });
  await client.login('root', 'pam', 'a&b');
  assert.equal(asked[0].body, 'username=root&realm=pam&password=a%26b');
  assert.equal(jar.text, `PVEAuthCookie=${encodeURIComponent(TICKET)}; Path=/; Secure; SameSite=Strict`);
  assert.equal(client.user, 'root@pam');
  await client.post('cluster/ha/maintenance', { node: 'n1', enable: 1 });
  assert.deepEqual(asked[1], {
    path: '/api2/json/cluster/ha/maintenance', method: 'POST', headers: { CSRFPreventionToken: 'token' }, body: 'node=n1&enable=1',
  });
  client.logout();
  assert.equal(client.user, '');
});

test('after the page was loaded again, the ticket gets a token before anything is changed', async () => {
  const { asked, jar, client } = server(entered, { data: null });
  jar.cookie = `PVEAuthCookie=${encodeURIComponent(TICKET)}`;
  await client.post('x', {});
  assert.match(asked[0].body, /^username=root%40pam&password=PVE%3Aroot/);
  assert.equal(asked[1].path, '/api2/json/x');
});

test('who logs out while the ticket is renewed stays out', async () => {
  const { jar, client } = server(entered);
  jar.cookie = `PVEAuthCookie=${encodeURIComponent(TICKET)}`;
  const renewed = client.renew();
  client.logout();
  await renewed;
  assert.equal(client.user, '');
});

test('a refusal has the words of the API', async () => {
  const { client, lost } = server({ status: 400, message: 'Failed.', errors: { node: 'is missing' } });
  await assert.rejects(client.get('x'), problem => problem instanceof Refused && problem.message === 'Failed. node is missing');
  assert.deepEqual(lost, []);
});

test('a ticket that is over leads to the log-in, a wrong password does not', async () => {
  const { client, lost } = server({ status: 401, message: 'no ticket' }, { status: 401, message: 'authentication failure' });
  await assert.rejects(client.get('x'), Refused);
  assert.deepEqual(lost, ['lost']);
  await assert.rejects(client.login('root', 'pam', 'wrong'), /authentication failure/);
  assert.deepEqual(lost, ['lost']);
});

test('who asks the same at the same time gets the same answer', async () => {
  const { asked, client } = server({ data: 1 }, { data: 2 });
  assert.deepEqual(await Promise.all([client.get('x'), client.get('x')]), [1, 1]);
  assert.equal(await client.get('x'), 2);
  assert.equal(asked.length, 2);
});

test('no answer, or one of something else, is no refusal', async () => {
  const client = new Client(async () => ({ ok: false, status: 404, json: async () => JSON.parse('there is') }), { cookie: '' }, () => {});
  await assert.rejects(client.get('x'), Unreachable);
});

test('a challenge is not stored, and the second factor completes the login', async () => {
  const { asked, jar, client } = server({ data: { username: 'root@pam', ticket: 'PVE:!tfa!x', NeedTFA: 1 } }, entered);
  const challenge = await client.login('root', 'pam', 'secret');
  assert.equal(jar.text, '');
  await client.completeLogin(challenge, '123456');
  assert.equal(asked[1].body, 'username=root%40pam&tfa-challenge=PVE%3A%21tfa%21x&password=123456');
  assert.equal(client.user, 'root@pam');
});
