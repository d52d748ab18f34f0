/** Tests BackgroundSlots, which limits the concurrent background work of a node's consumers. */
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { BackgroundSlots } from "../../../mixins/base/util/process/background-slots.ts";

const NEVER_MS = 2_147_483_647;

describe("BackgroundSlots", () => {
  it("grants slots in waiting order, up to the concurrency limit", () => {
    const slots = new BackgroundSlots(2, NEVER_MS);
    const started: string[] = [];
    const ends: (() => void)[] = [];
    const begin = (name: string): void => {
      started.push(name);
      ends.push(slots.begin());
    };
    begin("a");
    expect(slots.taken).toBe(false);
    begin("b");
    expect(slots.taken).toBe(true);
    for (const name of ["c", "d", "e"]) slots.wait(() => begin(name));
    ends[0]?.();
    expect(started).toEqual(["a", "b", "c"]);
    ends[1]?.();
    ends[2]?.();
    expect(started).toEqual(["a", "b", "c", "d", "e"]);
    for (const end of ends.slice(3)) end();
    expect(slots.taken).toBe(false);
  });

  it("offers the slot to the next waiter if a waiter declines it or rejoins the queue", () => {
    const slots = new BackgroundSlots(1, 0);
    const calledWaiters: string[] = [];
    const end = slots.begin();
    slots.wait(() => calledWaiters.push("nothing to do"));
    const requeue = (): void => {
      calledWaiters.push("waits for itself");
      if (calledWaiters.length < 4) slots.wait(requeue);
    };
    slots.wait(requeue);
    slots.wait(requeue);
    slots.wait(() => {
      calledWaiters.push("takes it");
      slots.begin();
    });
    end();
    expect(calledWaiters).toEqual(["nothing to do", "waits for itself", "takes it"]);
    expect(slots.taken).toBe(true);
  });

  it("take() waits for a free slot, so tasks run one after the other", async () => {
    const slots = new BackgroundSlots(1, NEVER_MS);
    const end = await slots.take();
    const order: string[] = [];
    const tasks = ["a", "b"].map(async (name) => {
      const release = await slots.take();
      order.push(`${name} begins`);
      await delay(5);
      order.push(`${name} ends`);
      release();
    });
    end();
    await Promise.all(tasks);
    expect(order).toEqual(["a begins", "a ends", "b begins", "b ends"]);
    expect(slots.taken).toBe(false);
  });

  it("if the task holding the slot hangs, a waiter's callback is called once with the overdue flag", async () => {
    const slots = new BackgroundSlots(1, 20);
    slots.begin();
    const overdue = await new Promise<boolean>((resolve) => slots.wait(resolve));
    expect([overdue, slots.taken]).toEqual([true, true]);
    const calls: boolean[] = [];
    slots.wait((isOverdue) => calls.push(isOverdue));
    // Two later waiters become overdue one after the other, so a second call would have happened by then.
    for (let i = 0; i < 2; i++) await new Promise((resolve) => slots.wait(resolve));
    expect(calls).toEqual([true]);
  });
});
