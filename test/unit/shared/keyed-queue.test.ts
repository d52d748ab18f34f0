/** Tests KeyedQueue, which runs the tasks of one key one after the other. */
import { setTimeout as delay } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import { KeyedQueue } from "#shared/flow/keyed-queue";

it("tasks with the same key run in order, other keys run concurrently, and a failure blocks no later task", async () => {
  const queue = new KeyedQueue();
  const log: string[] = [];
  const work =
    (name: string, fails = false) =>
    async () => {
      log.push(`${name} begins`);
      await delay(5);
      log.push(`${name} ends`);
      if (fails) throw new Error(name);
      return name;
    };
  const results = await Promise.allSettled([
    queue.run("a", work("1")),
    queue.run("a", work("2", true)),
    queue.run("b", work("3")),
    queue.run("a", work("4")),
  ]);
  expect(results.map(({ status }) => status)).toEqual([
    "fulfilled",
    "rejected",
    "fulfilled",
    "fulfilled",
  ]);
  const logOfKeyA = log.filter((line) => !line.startsWith("3"));
  expect(logOfKeyA).toEqual([
    "1 begins",
    "1 ends",
    "2 begins",
    "2 ends",
    "4 begins",
    "4 ends",
  ]);
  expect(log.indexOf("3 begins")).toBeLessThan(log.indexOf("1 ends"));
});
