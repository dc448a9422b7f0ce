import { expect, test } from 'vitest';
import { ApiError } from '../../main/ts/api/http';
import { requestTo } from '../../main/ts/api/routes';

test.for<[string, boolean]>([
  ["the feature ha is not running on this node; run 'quorate feature enable ha'", true],
  ["a service of the feature ha is not running on this node; see 'quorate bundle list'", false],
  ['The API is starting or stopping; try again.', false],
])('503 with "%s" means an absent feature: %s', ([message, absent]) => {
  expect(new ApiError(503, message).featureAbsent).toBe(absent);
});

test('a request has each parameter either in its path or in its form', () => {
  expect(requestTo('PUT access/users/{userid}/token/{tokenid}', { userid: 'a/b@pve', tokenid: 'ci', privsep: 0 })).toEqual({
    method: 'PUT',
    path: 'access/users/a%2Fb%40pve/token/ci',
    params: { privsep: 0 },
  });
});
