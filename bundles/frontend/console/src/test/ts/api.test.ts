import { expect, test } from 'vitest';
import { ApiError } from '../../main/ts/api/http';

test.for<[string, boolean]>([
  ["the feature ha is not running on this node; run 'quorate feature enable ha'", true],
  ["a service of the feature ha is not running on this node; see 'quorate bundle list'", false],
  ['The API is starting or stopping; try again.', false],
])('503 with "%s" means an absent feature: %s', ([message, absent]) => {
  expect(new ApiError(503, message).featureAbsent).toBe(absent);
});
