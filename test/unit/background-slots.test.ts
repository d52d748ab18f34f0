/** BackgroundSlots of a node's consumers. */
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { BackgroundSlots } from "../../mixins/util/process/background-slots.ts";

const NEVER_MS = 2_147_483_647;

describe("slots", () => {
  it("come in the order of those who wait, as many at a time as were agreed", () => {
    const slots = new BackgroundSlots(2, NEVER_MS);
    const began: string[] = [];
    const ends: (() => void)[] = [];
    const begin = (name: string): void => {
      began.push(name);
      ends.push(slots.begin());
    };
    begin("a");
    expect(slots.taken).toBe(false);
    begin("b");
    expect(slots.taken).toBe(true);
    for (const name of ["c", "d", "e"]) slots.wait(() => begin(name));
    ends[0]?.();
    expect(began).toEqual(["a", "b", "c"]);
    ends[1]?.();
    ends[2]?.();
    expect(began).toEqual(["a", "b", "c", "d", "e"]);
    for (const end of ends.slice(3)) end();
    expect(slots.taken).toBe(false);
  });

  it("pass by whoever wants none any more, or has to wait for something else", () => {
    const slots = new BackgroundSlots(1, 0);
    const asked: string[] = [];
    const end = slots.begin();
    slots.wait(() => asked.push("nothing to do"));
    const again = (): void => {
      asked.push("waits for itself");
      if (asked.length < 4) slots.wait(again);
    };
    slots.wait(again);
    slots.wait(again);
    slots.wait(() => {
      asked.push("takes it");
      slots.begin();
    });
    end();
    expect(asked).toEqual(["nothing to do", "waits for itself", "takes it"]);
    expect(slots.taken).toBe(true);
  });

  it("are taken by those who wait for nothing else, too", async () => {
    const slots = new BackgroundSlots(1, NEVER_MS);
    const end = await slots.take();
    const order: string[] = [];
    const all = ["a", "b"].map(async (name) => {
      const ended = await slots.take();
      order.push(`${name} begins`);
      await delay(5);
      order.push(`${name} ends`);
      ended();
    });
    end();
    await Promise.all(all);
    expect(order).toEqual(["a begins", "a ends", "b begins", "b ends"]);
    expect(slots.taken).toBe(false);
  });

  it("are overdue when another one hangs", async () => {
    const slots = new BackgroundSlots(1, 20);
    slots.begin();
    const overdue = await new Promise<boolean>((resolve) => slots.wait(resolve));
    expect([overdue, slots.taken]).toEqual([true, true]);
    const calls: boolean[] = [];
    slots.wait((late) => calls.push(late));
    await delay(60);
    expect(calls).toEqual([true]);
  });
});
