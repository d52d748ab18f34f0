import { describe, expect, it } from "@jest/globals";
import { PublishPacer } from "../../mixins/amqp/pace.ts";

describe("the pace of a publisher", () => {
  it("takes any confirm for progress", () => {
    const pace = new PublishPacer(5_000);
    pace.restartTimeout(0);
    for (let now = 4_000; now < 100_000; now += 4_000) {
      expect(pace.isOverdue(now)).toBe(false);
      pace.onConfirm(now);
    }
    expect(pace.isOverdue(103_000)).toBe(true);
  });

  it("waits twice as long after each channel that brought nothing, a minute at most, and carries a quarter of it", () => {
    const pace = new PublishPacer(5_000);
    const seen = [1_200, 300, 75, 18, 4, 1].map((sent) => {
      pace.onTimeout(sent);
      return [pace.timeoutMs, pace.limit];
    });
    expect(seen).toEqual([
      [10_000, 300],
      [20_000, 75],
      [40_000, 18],
      [60_000, 4],
      [60_000, 1],
      [60_000, 1],
    ]);
  });

  it("is back at its first patience with the first confirm, and at full speed within a few rounds", () => {
    const pace = new PublishPacer(5_000);
    pace.onTimeout(1_000);
    for (let round = 0; round < 3; round++)
      for (let n = pace.limit; n > 0; n--) pace.onConfirm(1);
    expect(pace.timeoutMs).toBe(5_000);
    expect(pace.limit).toBe(2_000);
  });
});
