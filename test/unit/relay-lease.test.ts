/** Tests the duration and validity of the relay's lease, a lock that expires unless renewed. */
import { describe, expect, it } from "@jest/globals";
import { LeaseLength, LocalLease } from "../../mixins/relay/lease-rules.ts";

describe("the length of the relay's next lease", () => {
  /**
   * Returns the next lease's duration after a series of terms as the active relay. Each term is its length and whether
   * it ended with an expired lease.
   */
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
  const leaseWithRenewals = (...renewals) => {
    const lease = new LocalLease();
    lease.onAcquired(1, 0, 1_000);
    for (const [requestedAt, answeredAt] of renewals)
      lease.onRenewed(requestedAt, answeredAt, 1_000);
    return lease;
  };

  it("counts from the latest request, in whichever order the answers arrive", () => {
    const lease = leaseWithRenewals([600, 700], [300, 800]);
    expect([lease.isValid(1_599), lease.isValid(1_600)]).toEqual([true, false]);
  });

  it("stays lapsed after a late renewal, until the lease is granted again", () => {
    const lease = leaseWithRenewals([600, 1_000], [1_100, 1_110]);
    expect(lease.isValid(1_110)).toBe(false);
    lease.onAcquired(2, 1_200, 1_000);
    expect(lease.isValid(1_210)).toBe(true);
  });
});
