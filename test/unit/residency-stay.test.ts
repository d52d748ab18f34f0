/** Days of a stay, on the clock of the building. */
import { describe, expect, it } from "@jest/globals";
import {
  checkStay,
  endOfDay,
  hasBegun,
  hasEnded,
  startOfDay,
} from "../../services/residency/residencies/stay.ts";

describe("a stay", () => {
  it("begins and ends at midnight in the building, also on days of 23 and 25 hours", () => {
    expect(startOfDay("2026-03-29", "Europe/Berlin").toISOString()).toBe(
      "2026-03-28T23:00:00.000Z",
    );
    expect(endOfDay("2026-03-29", "Europe/Berlin").toISOString()).toBe(
      "2026-03-29T22:00:00.000Z",
    );
    expect(endOfDay("2026-10-25", "Europe/Berlin").toISOString()).toBe(
      "2026-10-25T23:00:00.000Z",
    );
    // Here the day begins at one: the clock has no midnight.
    expect(startOfDay("2026-09-06", "America/Santiago").toISOString()).toBe(
      "2026-09-06T04:00:00.000Z",
    );
  });

  it("has begun with the first moment of its first day, and is over with the last one of its last", () => {
    const stay = { from: "2026-04-01", to: "2026-04-30" };
    const at = (time: string) => [
      hasBegun(stay, "Europe/Kyiv", new Date(time)),
      hasEnded(stay, "Europe/Kyiv", new Date(time)),
    ];
    expect(at("2026-03-31T20:59:59Z")).toEqual([false, false]);
    expect(at("2026-03-31T21:00:00Z")).toEqual([true, false]);
    expect(at("2026-04-30T20:59:59Z")).toEqual([true, false]);
    expect(at("2026-04-30T21:00:00Z")).toEqual([true, true]);
  });

  it("that ends before it begins, or has ended already, is none", () => {
    const now = new Date("2026-04-10T12:00:00Z");
    const fault = (from: string | null, to: string | null) => {
      try {
        checkStay({ from, to }, "UTC", now);
        return undefined;
      } catch (error) {
        return (error as { code: string }).code;
      }
    };
    expect(fault("2026-05-02", "2026-05-01")).toBe("STAY_EMPTY");
    expect(fault(null, "2026-04-09")).toBe("STAY_OVER");
    expect(fault(null, "2026-04-10")).toBeUndefined();
    expect(fault("2026-05-01", "2026-05-01")).toBeUndefined();
  });
});
