/** Tests which failed requests the portal repeats. */
import { afterEach, expect, it, jest } from "@jest/globals";
import { ApiError } from "../../../portal/api/problem.ts";
import { withRetries } from "../../../portal/api/retries.ts";

afterEach(() => void jest.useRealTimers());

it.each([
  [503, "OVERLOADED", true, 3],
  [503, "OVERLOADED", false, 3],
  [503, "COMMIT_UNKNOWN", true, 3],
  [503, "COMMIT_UNKNOWN", false, 1],
  [0, "", false, 1],
  [0, "TIMED_OUT", true, 1],
  [409, "SLOT_TAKEN", true, 1],
])(
  "after %i %s, a request that is repeatable (%s) is sent %i times",
  async (status, code, isRepeatable, count) => {
    jest.useFakeTimers();
    const send = jest.fn(() => Promise.reject(new ApiError(status, { code })));
    const failure = withRetries(send, isRepeatable).catch((error) => error);
    await jest.runAllTimersAsync();
    expect((await failure).code).toBe(code);
    expect(send).toHaveBeenCalledTimes(count);
  },
);

it.each([
  [[0, 409], true],
  [[409], false],
])(
  "after the statuses %j, the request may have arrived: %s",
  async (statuses, expected) => {
    jest.useFakeTimers();
    const send = () => Promise.reject(new ApiError(statuses.shift()));
    const failure = withRetries(send, true).catch((error) => error);
    await jest.runAllTimersAsync();
    expect(await failure).toMatchObject({ status: 409, mayHaveArrived: expected });
  },
);

it("a rejected request waits for the server's Retry-After, and returns the response of its retry", async () => {
  jest.useFakeTimers();
  const send = jest
    .fn(async () => "stored")
    .mockRejectedValueOnce(new ApiError(503, { code: "OVERLOADED" }));
  const result = withRetries(send, false);
  await jest.advanceTimersByTimeAsync(1_999);
  expect(send).toHaveBeenCalledTimes(1);
  await jest.runAllTimersAsync();
  expect(await result).toBe("stored");
});
