/** Tests the duration and validity of the relay's lease, a lock that expires unless renewed. */
import { describe, expect, it } from "@jest/globals";
import { LeaseLength, LocalLease } from "../../../mixins/relay/lease-rules.ts";

describe("duration of the relay's next lease", () => {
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

  it("the duration doubles each time a lease expires, up to 30 s", () => {
    expect(lengthAfter([5_000, true])).toBe(10_000);
    expect(lengthAfter([5_000, true], [10_000, true])).toBe(20_000);
    expect(lengthAfter(...Array(9).fill([5_000, true]))).toBe(30_000);
  });

  it("the duration stays the same after a lease ends normally, and resets after a lease was held for a long time", () => {
    expect(lengthAfter([5_000, false])).toBe(5_000);
    expect(lengthAfter([5_000, true], [9_000, false])).toBe(10_000);
    expect(lengthAfter([5_000, true], [60_000, false])).toBe(5_000);
    expect(lengthAfter([5_000, true], [10_000, true], [60_000, true])).toBe(10_000);
  });

  it("the duration never drops below the configured value", () => {
    const length = new LeaseLength(60_000);
    length.onTermEnd(1, true);
    expect(length.ms).toBe(60_000);
  });
});

describe("local validity of a lease of 1 s", () => {
  const leaseWithRenewals = (...renewals) => {
    const lease = new LocalLease();
    lease.onAcquired(1, 0, 1_000);
    for (const [requestedAt, answeredAt] of renewals)
      lease.onRenewed(requestedAt, answeredAt, 1_000);
    return lease;
  };

  it("the lease is valid for 1 s from the latest renewal request, whatever the order of the responses", () => {
    const lease = leaseWithRenewals([600, 700], [300, 800]);
    expect([lease.isValid(1_599), lease.isValid(1_600)]).toEqual([true, false]);
  });

  it("a late renewal response does not make an expired lease valid; the lease must be acquired again", () => {
    const lease = leaseWithRenewals([600, 1_000], [1_100, 1_110]);
    expect(lease.isValid(1_110)).toBe(false);
    lease.onAcquired(2, 1_200, 1_000);
    expect(lease.isValid(1_210)).toBe(true);
  });
});
