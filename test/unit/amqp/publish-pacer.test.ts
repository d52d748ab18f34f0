/** Tests how the publisher adapts its confirm timeout and its limit of unconfirmed messages. */
import { describe, expect, it } from "@jest/globals";
import { PublishPacer } from "../../../mixins/base/amqp/pace.ts";

describe("PublishPacer", () => {
  it("every publisher confirm restarts the timeout", () => {
    const pacer = new PublishPacer(5_000);
    pacer.restartTimeout(0);
    for (let now = 4_000; now < 100_000; now += 4_000) {
      expect(pacer.isOverdue(now)).toBe(false);
      pacer.onConfirm(now);
    }
    expect(pacer.isOverdue(103_000)).toBe(true);
  });

  it("each timeout doubles the next timeout, up to a minute, and cuts the limit of unconfirmed messages to a quarter", () => {
    const pacer = new PublishPacer(5_000);
    const history = [1_200, 300, 75, 18, 4, 1].map((sent) => {
      pacer.onTimeout(sent);
      return [pacer.timeoutMs, pacer.limit];
    });
    expect(history).toEqual([
      [10_000, 300],
      [20_000, 75],
      [40_000, 18],
      [60_000, 4],
      [60_000, 1],
      [60_000, 1],
    ]);
  });

  it("publisher confirms restore the original timeout and raise the limit of unconfirmed messages again", () => {
    const pacer = new PublishPacer(5_000);
    pacer.onTimeout(1_000);
    for (let round = 0; round < 3; round++)
      for (let n = pacer.limit; n > 0; n--) pacer.onConfirm(1);
    expect(pacer.timeoutMs).toBe(5_000);
    expect(pacer.limit).toBe(2_000);
  });
});
