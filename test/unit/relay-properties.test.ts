/** The relay's checkpoint never passes an unconfirmed event. */

import { describe, expect, it } from "@jest/globals";
import fc from "fast-check";
import { PublishPipeline } from "../../mixins/relay/publish-pipeline.ts";
import { Watermark, type WatermarkEntry } from "../../mixins/relay/watermark.ts";

describe("the watermark", () => {
  it("is the last event of the finished prefix, whatever the order of the confirms", () => {
    fc.assert(
      fc.property(
        fc.array(fc.boolean(), { maxLength: 4_000 }),
        fc.infiniteStream(fc.nat()),
        (steps, picks) => {
          const mark = new Watermark<number>();
          const open: WatermarkEntry<number>[] = [];
          let added = 0;
          for (const add of steps) {
            if (add || open.length === 0) open.push(mark.add(added++));
            else
              mark.done(
                open.splice(
                  (picks.next().value as number) % open.length,
                  1,
                )[0] as WatermarkEntry<number>,
              );
            const firstOpen =
              open.length === 0 ? added : Math.min(...open.map(({ index }) => index));
            expect(mark.token).toBe(firstOpen === 0 ? undefined : firstOpen - 1);
            expect(mark.pending).toBe(added - firstOpen);
          }
        },
      ),
      { numRuns: 200 },
    );
  });

  it("keeps little of what is done behind an event that stays open", () => {
    const mark = new Watermark<number>();
    const open = mark.add(0);
    for (let n = 1; n <= 10_000; n++) mark.done(mark.add(n));
    let kept = 0;
    for (let entry: WatermarkEntry<number> | undefined = open; entry; entry = entry.next)
      kept++;
    expect([kept, mark.token, mark.pending]).toEqual([2, undefined, 10_001]);
    mark.done(open);
    expect([mark.token, mark.pending]).toEqual([10_000, 0]);
  });

  it("ignores a second confirm of an event, however late it comes", () => {
    const mark = new Watermark<string>();
    const handles = Array.from({ length: 5_000 }, (_, n) => mark.add(String(n)));
    for (const handle of handles) mark.done(handle);
    for (const handle of handles) mark.done(handle);
    expect([mark.token, mark.pending]).toEqual(["4999", 0]);
    mark.add("next");
    mark.done(handles[0] as WatermarkEntry<string>);
    expect([mark.token, mark.pending]).toEqual(["4999", 1]);
  });
});

describe("a row that the change stream leaves to the sweep", () => {
  it("keeps the checkpoint back until a sweep that began later has ended", () => {
    const pipeline = new PublishPipeline<number>();
    pipeline.skipEvent(1);
    const early = pipeline.onSweepStart();
    pipeline.deferToSweep();
    pipeline.skipEvent(2);
    pipeline.onSweepEnd(early);
    expect(pipeline.safeToken(2)).toBe(1);
    const late = pipeline.onSweepStart();
    pipeline.deferToSweep();
    pipeline.onSweepEnd(late);
    expect(pipeline.safeToken(2)).toBe(1);
    pipeline.onSweepEnd(pipeline.onSweepStart());
    expect(pipeline.safeToken(2)).toBe(2);
  });

  it("is no gap of its own, however many there are", () => {
    const pipeline = new PublishPipeline<number>();
    for (let n = 0; n < 1_000; n++) {
      pipeline.deferToSweep();
      pipeline.skipEvent(n);
    }
    expect(pipeline.onSweepStart()).toHaveLength(1);
  });
});
