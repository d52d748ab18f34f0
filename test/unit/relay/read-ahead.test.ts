/** Tests the relay's bounded buffer between the change stream and the publisher. */
import { describe, expect, it } from "@jest/globals";
import { ReadAheadBuffer } from "../../../mixins/relay/read-ahead-buffer.ts";

const isSettled = async (promise: Promise<void>): Promise<boolean> => {
  let settled = false;
  void promise.then(() => {
    settled = true;
  });
  await new Promise((resolve) => setImmediate(resolve));
  return settled;
};

describe("ReadAheadBuffer", () => {
  it("returns each item once, in order", () => {
    const buffer = new ReadAheadBuffer<string>({ items: 10, bytes: 100 });
    buffer.push("a", 1);
    buffer.push("b", 1);
    expect([buffer.take(), buffer.take(), buffer.take()]).toEqual(["a", "b", undefined]);
    expect(buffer.isEmpty).toBe(true);
  });

  it.each([
    ["items", { items: 1, bytes: 100 }, 1],
    ["bytes", { items: 10, bytes: 5 }, 5],
  ])(
    "the producer waits at the limit of %s until an item is taken",
    async (_, limits, bytes) => {
      const buffer = new ReadAheadBuffer<string>(limits);
      expect(buffer.hasCapacity).toBe(true);
      buffer.push("a", bytes);
      expect(buffer.hasCapacity).toBe(false);
      const capacity = buffer.waitForCapacity();
      expect(await isSettled(capacity)).toBe(false);
      buffer.take();
      expect(await isSettled(capacity)).toBe(true);
    },
  );

  it("the consumer waits while the buffer is empty", async () => {
    const buffer = new ReadAheadBuffer<string>({ items: 1, bytes: 1 });
    const arrival = buffer.waitForItem();
    expect(await isSettled(arrival)).toBe(false);
    buffer.push("a", 1);
    expect(await isSettled(arrival)).toBe(true);
  });

  it("closing the buffer releases all waiters", async () => {
    const full = new ReadAheadBuffer<string>({ items: 0, bytes: 0 });
    const empty = new ReadAheadBuffer<string>({ items: 1, bytes: 1 });
    const waits = [full.waitForCapacity(), empty.waitForItem()];
    full.close();
    empty.close();
    expect(await Promise.all(waits.map(isSettled))).toEqual([true, true]);
    expect(await isSettled(full.waitForCapacity())).toBe(true);
  });
});
