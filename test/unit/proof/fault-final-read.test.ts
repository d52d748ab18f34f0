/** Tests how the fault suite reads the final state once the system is idle. */
import { describe, expect, it } from "@jest/globals";
import { readWhenQuiet } from "../../proof/faults/lib/read-when-quiet.ts";

const idle = { queues: [], jobs: [], rows: [], consumers: [] };
const withDueJob = { ...idle, jobs: [{ service: "notifications", id: "digest/1" }] };
const unpublished = { ...idle, rows: [{ published: false }] };
const returnInSequence = (answers) => async () => answers.shift();
const constantRowCount = async () => 7;

describe("reading the system's final state after a fault scenario", () => {
  it("reads again if work appeared after the system became idle", async () => {
    const result = await readWhenQuiet(
      async () => true,
      returnInSequence([withDueJob, unpublished, idle]),
      constantRowCount,
    );
    expect(result).toEqual({ isQuiet: true, work: idle });
  });

  it("reads again if an event was written during the read", async () => {
    const reads = returnInSequence([{ ...idle }, idle]);
    const result = await readWhenQuiet(
      async () => true,
      reads,
      returnInSequence([7, 8, 8, 8]),
    );
    expect(result.work).toBe(idle);
  });

  it("reports the system as not idle if a due job is never run", async () => {
    const result = await readWhenQuiet(
      returnInSequence([true, false]),
      returnInSequence([withDueJob, withDueJob, idle]),
      constantRowCount,
    );
    expect(result).toEqual({ isQuiet: false, work: withDueJob });
  });

  it("reports pending work if three consecutive reads find it", async () => {
    const result = await readWhenQuiet(
      async () => true,
      returnInSequence([withDueJob, withDueJob, withDueJob, idle]),
      constantRowCount,
    );
    expect(result.work).toBe(withDueJob);
  });
});
