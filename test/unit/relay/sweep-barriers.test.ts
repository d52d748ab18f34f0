/** Tests the barriers (marker rows) by which the relay's sweep waits for the change stream to catch up. */
import { describe, expect, it } from "@jest/globals";
import {
  STREAM_STALL_TIMEOUT_MS,
  SweepBarriers,
} from "../../../mixins/relay/sweep-barriers.ts";

describe("SweepBarriers", () => {
  it("waiting for a barrier (a marker write) ends when the change stream has read that barrier", async () => {
    const barriers = new SweepBarriers(() => 0);
    const waiting = barriers.wait("a");
    barriers.markRead("another");
    barriers.markRead("a");
    await expect(waiting).resolves.toBeUndefined();
  });

  it("waiting for a barrier also ends if the change stream has stalled", async () => {
    let stalledMs = 0;
    const barriers = new SweepBarriers(() => stalledMs);
    const waiting = barriers.wait("a");
    stalledMs = STREAM_STALL_TIMEOUT_MS;
    await expect(waiting).resolves.toBeUndefined();
  });

  it("rejectPending() rejects the pending waits, and later barriers still work", async () => {
    const barriers = new SweepBarriers(() => 0);
    const waiting = barriers.wait("a");
    barriers.rejectPending("the change stream starts again");
    await expect(waiting).rejects.toThrow("starts again");
    const next = barriers.wait("b");
    barriers.markRead("b");
    await expect(next).resolves.toBeUndefined();
  });

  it("after close(), pending and later waits are rejected immediately", async () => {
    const barriers = new SweepBarriers(() => 0);
    const waiting = barriers.wait("a");
    barriers.close("the term ended");
    await expect(waiting).rejects.toThrow("the term ended");
    await expect(barriers.wait("b")).rejects.toThrow("the term ended");
  });
});
