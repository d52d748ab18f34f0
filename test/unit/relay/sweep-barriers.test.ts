/** Tests the barriers (marker rows) by which the relay's sweep waits for the change stream to catch up. */
import { describe, expect, it } from "@jest/globals";
import {
  STREAM_STALL_TIMEOUT_MS,
  SweepBarriers,
} from "../../../mixins/relay/sweep-barriers.ts";

describe("SweepBarriers", () => {
  it("a wait ends when the change stream has read its barrier", async () => {
    const barriers = new SweepBarriers(() => 0);
    const waiting = barriers.wait("a");
    barriers.markRead("another");
    barriers.markRead("a");
    await expect(waiting).resolves.toBeUndefined();
  });

  it("a wait ends if the change stream has stalled", async () => {
    let stalledMs = 0;
    const barriers = new SweepBarriers(() => stalledMs);
    const waiting = barriers.wait("a");
    stalledMs = STREAM_STALL_TIMEOUT_MS;
    await expect(waiting).resolves.toBeUndefined();
  });

  it("rejectPending fails the current waits, and later barriers still work", async () => {
    const barriers = new SweepBarriers(() => 0);
    const waiting = barriers.wait("a");
    barriers.rejectPending("the change stream starts again");
    await expect(waiting).rejects.toThrow("starts again");
    const next = barriers.wait("b");
    barriers.markRead("b");
    await expect(next).resolves.toBeUndefined();
  });

  it("after close, current and later waits fail immediately", async () => {
    const barriers = new SweepBarriers(() => 0);
    const waiting = barriers.wait("a");
    barriers.close("the term ended");
    await expect(waiting).rejects.toThrow("the term ended");
    await expect(barriers.wait("b")).rejects.toThrow("the term ended");
  });
});
