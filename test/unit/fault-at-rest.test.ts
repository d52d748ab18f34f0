import { describe, expect, it } from "@jest/globals";
import { readWhenQuiet } from "../../proof/faults/lib/read-when-quiet.ts";

const idle = { queues: [], jobs: [], rows: [], consumers: [] };
const due = { ...idle, jobs: [{ service: "notifications", id: "digest/1" }] };
const unpublished = { ...idle, rows: [{ published: false }] };
const inTurn = (answers) => async () => answers.shift();
const sameRows = async () => 7;

describe("the last read of a fault run", () => {
  it("is repeated if a timer fell due after the quiet", async () => {
    const read = await readWhenQuiet(
      async () => true,
      inTurn([due, unpublished, idle]),
      sameRows,
    );
    expect(read).toEqual({ isQuiet: true, work: idle });
  });

  it("is repeated if an event was written during it", async () => {
    const reads = inTurn([{ ...idle }, idle]);
    const read = await readWhenQuiet(async () => true, reads, inTurn([7, 8, 8, 8]));
    expect(read.work).toBe(idle);
  });

  it("shows a job that stays due", async () => {
    const read = await readWhenQuiet(
      inTurn([true, false]),
      inTurn([due, due, idle]),
      sameRows,
    );
    expect(read).toEqual({ isQuiet: false, work: due });
  });

  it("shows work that every read finds", async () => {
    const read = await readWhenQuiet(
      async () => true,
      inTurn([due, due, due, idle]),
      sameRows,
    );
    expect(read.work).toBe(due);
  });
});
