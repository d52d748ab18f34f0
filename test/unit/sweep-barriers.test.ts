/** Tests the barriers (marker rows) by which the relay's sweep waits for the change stream to catch up. */
import { describe, expect, it } from "@jest/globals";
import {
  STREAM_STALL_TIMEOUT_MS,
  SweepBarriers,
} from "../../mixins/relay/sweep-barriers.ts";

describe("barriers", () => {
  it("let the sweep go on when the change stream has read them", async () => {
    const barriers = new SweepBarriers(() => 0);
    const waiting = barriers.wait("a");
    barriers.markRead("another");
    barriers.markRead("a");
    await expect(waiting).resolves.toBeUndefined();
  });

  it("of a change stream that stands still are not waited for", async () => {
    let stalledMs = 0;
    const barriers = new SweepBarriers(() => stalledMs);
    const waiting = barriers.wait("a");
    stalledMs = STREAM_STALL_TIMEOUT_MS;
    await expect(waiting).resolves.toBeUndefined();
  });

  it("that are cut fail, and later ones are read again", async () => {
    const barriers = new SweepBarriers(() => 0);
    const waiting = barriers.wait("a");
    barriers.rejectPending("the change stream starts again");
    await expect(waiting).rejects.toThrow("starts again");
    const next = barriers.wait("b");
    barriers.markRead("b");
    await expect(next).resolves.toBeUndefined();
  });

  it("of a term that has ended fail at once: a sweep that was just about to wait would wait for a minute", async () => {
    const barriers = new SweepBarriers(() => 0);
    const waiting = barriers.wait("a");
    barriers.close("the term ended");
    await expect(waiting).rejects.toThrow("the term ended");
    await expect(barriers.wait("b")).rejects.toThrow("the term ended");
  });
});
