/** Tests which RabbitMQ queues and bindings count as left over from a removed service. */
import { describe, expect, it } from "@jest/globals";
import {
  buildQueueSpecs,
  type FoundQueue,
  findStaleTopology,
} from "#backbone/operations";

const bindings = [{ queue: "parcels.q", pattern: "#" }];
const findStale = (queues: FoundQueue[]) =>
  findStaleTopology(
    { queues, bindings },
    { exchange: "app.events", queues: [], bindings: [] },
  );
const withMainQueue = (change: Partial<FoundQueue>): FoundQueue[] =>
  buildQueueSpecs("parcels").map((spec) =>
    spec.name === "parcels.q" ? { ...spec, ...change } : spec,
  );

describe("a queue that belongs to no known service", () => {
  it.each([
    ["as we declare it", buildQueueSpecs("parcels")],
    ["as we declare it for an ordered service", buildQueueSpecs("parcels", true)],
    [
      "as an earlier version declared it",
      buildQueueSpecs("parcels").map((spec) => ({
        ...spec,
        arguments: spec.earlier ?? spec.arguments,
      })),
    ],
  ])("the queue counts as stale if it is configured %s", (_, queues) => {
    expect(findStale(queues)).toEqual({ bindings, queues: ["parcels.q"] });
  });

  it.each([
    ["has a consumer", withMainQueue({ consumers: 1 })],
    ["has other arguments", withMainQueue({ arguments: { "x-queue-type": "quorum" } })],
    ["lacks a retry queue", buildQueueSpecs("parcels").slice(0, -1)],
  ])("the queue is assumed to belong to another application if it %s", (_, queues) => {
    expect(findStale(queues)).toEqual({ bindings: [], queues: [] });
  });
});
