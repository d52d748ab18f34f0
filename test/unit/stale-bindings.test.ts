import { describe, expect, it } from "@jest/globals";
import {
  buildQueueSpecs,
  type FoundQueue,
  findStaleTopology,
} from "#backbone/operations";

const bindings = [{ queue: "parcels.q", pattern: "#" }];
const stale = (queues: FoundQueue[]) =>
  findStaleTopology(
    { queues, bindings },
    { exchange: "app.events", queues: [], bindings: [] },
  );
const withMain = (change: Partial<FoundQueue>): FoundQueue[] =>
  buildQueueSpecs("parcels").map((one) =>
    one.name === "parcels.q" ? { ...one, ...change } : one,
  );

describe("the queue of a service that is in no contract", () => {
  it.each([
    ["as we declare it", buildQueueSpecs("parcels")],
    ["as we declare it for an ordered service", buildQueueSpecs("parcels", true)],
    [
      "as an earlier version declared it",
      buildQueueSpecs("parcels").map((one) => ({
        ...one,
        arguments: one.earlier ?? one.arguments,
      })),
    ],
  ])("is stale if it is %s", (_, queues) => {
    expect(stale(queues)).toEqual({ bindings, queues: ["parcels.q"] });
  });

  it.each([
    ["has a consumer", withMain({ consumers: 1 })],
    ["has other arguments", withMain({ arguments: { "x-queue-type": "quorum" } })],
    ["lacks a retry queue", buildQueueSpecs("parcels").slice(0, -1)],
  ])("is somebody else's if it %s", (_, queues) => {
    expect(stale(queues)).toEqual({ bindings: [], queues: [] });
  });
});
