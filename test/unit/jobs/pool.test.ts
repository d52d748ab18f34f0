/** Tests how a job pool polls for due jobs. */
import { describe, expect, it } from "@jest/globals";
import type { JobDoc } from "#backbone/operations";
import { waitFor } from "#harness/waits";
import { JobPool } from "../../../mixins/jobs/pool.ts";

/**
 * Starts a pool with two lanes. The ids pushed to `due` are its due jobs, and `asked` records its database operations.
 * `polledLanes` has the lanes of each poll.
 */
function startPool() {
  const due = { urgent: [] as string[], bulk: [] as string[] };
  const asked: ("poll" | "claim")[] = [];
  const polledLanes: (readonly string[])[] = [];
  const done: string[] = [];
  const pool = new JobPool(
    { concurrency: 2, lanes: { urgent: 1, bulk: 1 } },
    {
      findDue: async (lanes) => {
        asked.push("poll");
        polledLanes.push(lanes);
        return due.urgent.length + due.bulk.length > 0 ? lanes : [];
      },
      claim: async (lane: keyof typeof due, maxCount) => {
        asked.push("claim");
        return due[lane].splice(0, maxCount).map((_id) => ({ _id }) as JobDoc);
      },
      run: async ({ _id }) => void done.push(_id),
      release: async () => {},
      logger: console,
    },
  );
  pool.start();
  return { pool, due, asked, polledLanes, done };
}

describe("JobPool", () => {
  it("an idle pool polls all its lanes with one read, and tries to claim no job", async () => {
    const { pool, asked, polledLanes } = startPool();
    await waitFor(() => asked.length >= 2, { message: "the second poll" });
    await pool.stop();
    expect(asked).not.toContain("claim");
    expect(polledLanes).toEqual(asked.map(() => ["urgent", "bulk"]));
  });

  it("runs a due timer in one lane while new jobs keep arriving in another", async () => {
    const { pool, due, asked, done } = startPool();
    await waitFor(() => asked.length > 0, { message: "the first poll" });
    await new Promise(setImmediate);
    due.bulk.push("timer");
    const arrivals = setInterval(() => {
      due.urgent.push("announced");
      pool.add("urgent");
    }, 20);
    try {
      await waitFor(() => done.includes("timer"), { message: "the timer's run" });
    } finally {
      clearInterval(arrivals);
      await pool.stop();
    }
    expect(done).toContain("announced");
  });
});
