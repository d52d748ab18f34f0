/** Tests that the relay's checkpoint never passes an unconfirmed event. */

import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { PublishPipeline } from "../../../mixins/relay/publish-pipeline.ts";
import { Watermark, type WatermarkEntry } from "../../../mixins/relay/watermark.ts";

describe("Watermark", () => {
  it("the checkpoint is the resume token of the last event before the first unconfirmed one, for any order of confirms", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.boolean(), { maxLength: 4_000 }),
        fc.iterator(fc.nat(), { minLength: Number.POSITIVE_INFINITY }),
        (steps, picks) => {
          const watermark = new Watermark<number>();
          const open: WatermarkEntry<number>[] = [];
          let added = 0;
          for (const add of steps) {
            if (add || open.length === 0) open.push(watermark.add(added++));
            else
              watermark.done(
                open.splice(
                  (picks.next().value as number) % open.length,
                  1,
                )[0] as WatermarkEntry<number>,
              );
            const firstOpen =
              open.length === 0 ? added : Math.min(...open.map(({ index }) => index));
            expect(watermark.token).toBe(firstOpen === 0 ? undefined : firstOpen - 1);
            expect(watermark.pending).toBe(added - firstOpen);
          }
        },
      ),
      { numRuns: 200 },
    );
  });

  it("does not keep confirmed entries in memory while an earlier event is unconfirmed", () => {
    const watermark = new Watermark<number>();
    const open = watermark.add(0);
    for (let n = 1; n <= 10_000; n++) watermark.done(watermark.add(n));
    let entryCount = 0;
    for (let entry: WatermarkEntry<number> | undefined = open; entry; entry = entry.next)
      entryCount++;
    expect([entryCount, watermark.token, watermark.pending]).toEqual([
      2,
      undefined,
      10_001,
    ]);
    watermark.done(open);
    expect([watermark.token, watermark.pending]).toEqual([10_000, 0]);
  });

  it("ignores a second confirm of an event, however late it comes", () => {
    const watermark = new Watermark<string>();
    const handles = Array.from({ length: 5_000 }, (_, n) => watermark.add(String(n)));
    for (const handle of handles) watermark.done(handle);
    for (const handle of handles) watermark.done(handle);
    expect([watermark.token, watermark.pending]).toEqual(["4999", 0]);
    watermark.add("next");
    watermark.done(handles[0] as WatermarkEntry<string>);
    expect([watermark.token, watermark.pending]).toEqual(["4999", 1]);
  });
});

describe("rows deferred to the sweep (the periodic search for unpublished rows)", () => {
  it("a deferred row holds back the checkpoint until a sweep that started later has ended", () => {
    const pipeline = new PublishPipeline<number>();
    pipeline.skipEvent(1);
    const earlySweep = pipeline.onSweepStart();
    pipeline.deferToSweep();
    pipeline.skipEvent(2);
    pipeline.onSweepEnd(earlySweep);
    expect(pipeline.safeToken(2)).toBe(1);
    const laterSweep = pipeline.onSweepStart();
    pipeline.deferToSweep();
    pipeline.onSweepEnd(laterSweep);
    expect(pipeline.safeToken(2)).toBe(1);
    pipeline.onSweepEnd(pipeline.onSweepStart());
    expect(pipeline.safeToken(2)).toBe(2);
  });

  it("many deferred rows are tracked as a single entry", () => {
    const pipeline = new PublishPipeline<number>();
    for (let n = 0; n < 1_000; n++) {
      pipeline.deferToSweep();
      pipeline.skipEvent(n);
    }
    expect(pipeline.onSweepStart()).toHaveLength(1);
  });
});
