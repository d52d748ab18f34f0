/** Tests that Jest's usual tools work with the custom runtime in test/support/jest. */
import { expect, jest, test } from "@jest/globals";

test("jest.fn records its calls and returns native promises", async () => {
  const send = jest.fn<(to: string) => Promise<number>>().mockResolvedValue(7);
  const sent = send("Ann");
  expect(sent).toBeInstanceOf(Promise);
  expect(await sent).toBe(7);
  expect(send).toHaveBeenCalledWith("Ann");
});

test("fake timers advance Date.now()", () => {
  jest.useFakeTimers({ now: 0 });
  try {
    const ring = jest.fn(() => Date.now());
    setTimeout(ring, 60_000);
    jest.runAllTimers();
    expect(ring).toHaveReturnedWith(60_000);
  } finally {
    jest.useRealTimers();
  }
});

test("jest.mock throws instead of being silently ignored", () => {
  expect(() => jest.mock("node:fs")).toThrow("Pass a jest.fn() in");
});
