/** Tests the worker thread pool for heavy tasks, and the chunked transfer of long lists. */
import { threadId } from "node:worker_threads";
import { describe, expect, it } from "@jest/globals";
import { CHUNK_SIZE, inChunks } from "#backbone/basics";
import { packList, unpackList } from "#shared/workers/packed";
import { createWorkerPool, POOL_LIMITS } from "#shared/workers/pool";
import type * as tasks from "../../support/heavy-tasks.ts";

function createPool(limits: Partial<typeof POOL_LIMITS>) {
  const inWorker = createWorkerPool({ ...POOL_LIMITS, threads: 1, ...limits });
  return <K extends keyof typeof tasks>(name: K) =>
    inWorker<(typeof tasks)[K]>(
      new URL("../../support/heavy-tasks.ts", import.meta.url),
      name,
    );
}

describe("the worker pool", () => {
  const task = createPool({ maxWaiting: 2, maxMb: 96 });

  it("runs a function in another thread, with Buffers in both directions", async () => {
    expect(await task("ownThread")()).not.toBe(threadId);
    expect((await task("shouted")(Buffer.from("hello"))).toString()).toBe("HELLO");
  });

  it("passes on an application error with its status, code and data, and any other error with its message", async () => {
    await expect(task("refuse")()).rejects.toMatchObject({
      status: 422,
      code: "INVALID_INPUT",
      message: "No.",
      data: { errors: [{ path: "/a", message: "is wrong" }] },
    });
    await expect(task("fail")()).rejects.toThrow("a bug");
  });

  it("rejects a task immediately if too many are waiting, and still runs the others", async () => {
    const acceptedTasks = [1, 2, 3].map(() => task("ownThread")());
    const first = Promise.race([task("ownThread")(), ...acceptedTasks]);
    await expect(first).rejects.toMatchObject({
      status: 503,
      message: expect.stringContaining("2 heavy tasks"),
    });
    expect(new Set(await Promise.all(acceptedTasks)).size).toBe(1);
  });

  it("aborts a task at the memory limit, and then runs the next one", async () => {
    const [greedy, next] = [task("hoard")(), task("ownThread")()];
    await expect(greedy).rejects.toMatchObject({
      code: "TOO_MUCH_WORK",
      message: expect.stringContaining("96 MB"),
    });
    expect(await next).toBeGreaterThan(0);
  });

  it("aborts each endless task at the time limit", async () => {
    const spin = createPool({ maxMs: 200 })("spin");
    const reason = { code: "TOO_MUCH_WORK", message: expect.stringContaining("0.2 s") };
    expect(await Promise.allSettled([spin(), spin()])).toMatchObject([
      { reason },
      { reason },
    ]);
  });
});

describe("long lists", () => {
  const items = Array.from({ length: 2 * CHUNK_SIZE + 1 }, (_, n) => ({
    n,
    at: new Date(n),
  }));

  it("a list is unchanged after packing and unpacking", async () => {
    expect(await unpackList(structuredClone(await packList(items)))).toEqual(items);
  });

  it("inChunks yields to the event loop between chunks", async () => {
    const steps: unknown[] = [];
    for await (const piece of inChunks(items)) {
      steps.push(piece.length);
      setImmediate(() => steps.push("other"));
    }
    expect(steps).toEqual([CHUNK_SIZE, "other", CHUNK_SIZE, "other", 1]);
  });
});
