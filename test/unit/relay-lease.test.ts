import { describe, expect, it } from "@jest/globals";
import { LeaseLength, LocalLease } from "../../mixins/relay/lease-rules.ts";

describe("the length of the relay's next lease", () => {
  /** Terms one after the other: how long each lasts, and whether its lease lapsed. */
  const lengthAfter = (...terms: [ms: number, hasLapsed: boolean][]): number => {
    const length = new LeaseLength(5_000);
    let now = 0;
    for (const [ms, hasLapsed] of terms) {
      length.onTermStart(now);
      now += ms;
      length.onTermEnd(now, hasLapsed);
    }
    return length.ms;
  };

  it("doubles whenever a lease has lapsed, up to 30 s", () => {
    expect(lengthAfter([5_000, true])).toBe(10_000);
    expect(lengthAfter([5_000, true], [10_000, true])).toBe(20_000);
    expect(lengthAfter(...Array(9).fill([5_000, true]))).toBe(30_000);
  });

  it("stays while terms end in order, and is as usual after a long one", () => {
    expect(lengthAfter([5_000, false])).toBe(5_000);
    expect(lengthAfter([5_000, true], [9_000, false])).toBe(10_000);
    expect(lengthAfter([5_000, true], [60_000, false])).toBe(5_000);
    expect(lengthAfter([5_000, true], [10_000, true], [60_000, true])).toBe(10_000);
  });

  it("is never shorter than the setting", () => {
    const length = new LeaseLength(60_000);
    length.onTermEnd(1, true);
    expect(length.ms).toBe(60_000);
  });
});

describe("the holder's view of a lease of 1 s", () => {
  const renewedAt = (...renewals) => {
    const tenancy = new LocalLease();
    tenancy.onAcquired(1, 0, 1_000);
    for (const [asked, answered] of renewals) tenancy.onRenewed(asked, answered, 1_000);
    return tenancy;
  };

  it("counts from the latest request, in whichever order the answers arrive", () => {
    const tenancy = renewedAt([600, 700], [300, 800]);
    expect([tenancy.isValid(1_599), tenancy.isValid(1_600)]).toEqual([true, false]);
  });

  it("stays lapsed after a late renewal, until the lease is granted again", () => {
    const tenancy = renewedAt([600, 1_000], [1_100, 1_110]);
    expect(tenancy.isValid(1_110)).toBe(false);
    tenancy.onAcquired(2, 1_200, 1_000);
    expect(tenancy.isValid(1_210)).toBe(true);
  });
});
