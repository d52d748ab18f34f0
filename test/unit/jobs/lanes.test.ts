/** Tests the weighted scheduling between the lanes (priority queues) of a job pool. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { LaneScheduler } from "../../../mixins/jobs/lanes.ts";

/**
 * Returns the lanes that get the next `count` turns. Each lane is reopened after its turn, as if it always had more
 * jobs.
 */
const takeTurns = (lanes: LaneScheduler, count: number): string[] =>
  Array.from({ length: count }, () => {
    const lane = lanes.take() as string;
    lanes.markMayHaveJobs(lane);
    return lane;
  });

describe("scheduling of job lanes (weighted queues)", () => {
  it("distributes turns by weight, and serves every lane in each round", () => {
    const lanes = new LaneScheduler({ a: 4, b: 2, c: 1 });
    for (const lane of lanes.names) lanes.markMayHaveJobs(lane);
    const round = takeTurns(lanes, 7);
    expect([...round].sort()).toEqual(["a", "a", "a", "a", "b", "b", "c"]);
    expect(takeTurns(lanes, 7)).toEqual(round);
  });

  it("a lane that was empty does not accumulate extra turns", () => {
    const lanes = new LaneScheduler({ bulk: 1, urgent: 1 });
    lanes.markMayHaveJobs("bulk");
    takeTurns(lanes, 50);
    lanes.markMayHaveJobs("urgent");
    expect(takeTurns(lanes, 4).filter((lane) => lane === "urgent")).toHaveLength(2);
    lanes.take();
    lanes.take();
    lanes.recordShortClaim("bulk");
    lanes.recordShortClaim("urgent");
    expect([lanes.take(), lanes.hasEligibleLane]).toEqual([undefined, false]);
  });

  it("a lane gets one turn for each job that is added to it, and no extra turn to search for more", () => {
    const lanes = new LaneScheduler({ a: 1, b: 1 });
    lanes.announceJob("a");
    lanes.announceJob("a");
    const taken = [lanes.take(), lanes.take()];
    lanes.recordFullClaim("a");
    expect([...taken, lanes.take(), lanes.hasEligibleLane]).toEqual([
      "a",
      "a",
      undefined,
      false,
    ]);
  });

  it("a lane is searched again after a search finds a job, or if a job was added during the search", () => {
    const lanes = new LaneScheduler({ a: 1 });
    for (const lane of lanes.names) lanes.markMayHaveJobs(lane);
    lanes.take();
    lanes.recordFullClaim("a");
    expect(lanes.take()).toBe("a");
    lanes.announceJob("a");
    lanes.recordShortClaim("a");
    expect([lanes.take(), lanes.take()]).toEqual(["a", undefined]);
  });

  it("ignores unknown lanes", () => {
    const lanes = new LaneScheduler({ a: 1 });
    lanes.markMayHaveJobs("b");
    lanes.announceJob("b");
    expect(lanes.take()).toBeUndefined();
  });

  it("every busy lane gets its exact share of turns, for any weights", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 5 }),
        (weights) => {
          const lanes = new LaneScheduler(
            Object.fromEntries(weights.map((weight, index) => [`l${index}`, weight])),
          );
          for (const lane of lanes.names) lanes.markMayHaveJobs(lane);
          const total = weights.reduce((sum, weight) => sum + weight, 0);
          const takenLanes = takeTurns(lanes, total * 3);
          weights.forEach((weight, index) => {
            expect(takenLanes.filter((lane) => lane === `l${index}`)).toHaveLength(
              weight * 3,
            );
          });
        },
      ),
    );
  });
});
