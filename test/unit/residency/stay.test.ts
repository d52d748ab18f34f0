/** Tests the first and last day of a stay in the building's time zone. */
import { describe, expect, it } from "@jest/globals";
import {
  checkStay,
  endOfDay,
  hasBegun,
  hasEnded,
  startOfDay,
} from "../../../services/residency/residencies/stay.ts";

describe("start and end dates of a residency", () => {
  it("days begin and end at the building's midnight, even on days of 23 and 25 hours", () => {
    expect(startOfDay("2026-03-29", "Europe/Berlin").toISOString()).toBe(
      "2026-03-28T23:00:00.000Z",
    );
    expect(endOfDay("2026-03-29", "Europe/Berlin").toISOString()).toBe(
      "2026-03-29T22:00:00.000Z",
    );
    expect(endOfDay("2026-10-25", "Europe/Berlin").toISOString()).toBe(
      "2026-10-25T23:00:00.000Z",
    );
    // Daylight saving skips midnight here, so the day begins at 01:00.
    expect(startOfDay("2026-09-06", "America/Santiago").toISOString()).toBe(
      "2026-09-06T04:00:00.000Z",
    );
  });

  it("a residency runs from the start of its first day to the end of its last day", () => {
    const stay = { from: "2026-04-01", to: "2026-04-30" };
    const stateAt = (time: string) => [
      hasBegun(stay, "Europe/Kyiv", new Date(time)),
      hasEnded(stay, "Europe/Kyiv", new Date(time)),
    ];
    expect(stateAt("2026-03-31T20:59:59Z")).toEqual([false, false]);
    expect(stateAt("2026-03-31T21:00:00Z")).toEqual([true, false]);
    expect(stateAt("2026-04-30T20:59:59Z")).toEqual([true, false]);
    expect(stateAt("2026-04-30T21:00:00Z")).toEqual([true, true]);
  });

  it("rejects a residency that ends before it begins or has already ended", () => {
    const now = new Date("2026-04-10T12:00:00Z");
    const getErrorCode = (from: string | null, to: string | null) => {
      try {
        checkStay({ from, to }, "UTC", now);
        return undefined;
      } catch (error) {
        return (error as { code: string }).code;
      }
    };
    expect(getErrorCode("2026-05-02", "2026-05-01")).toBe("STAY_EMPTY");
    expect(getErrorCode(null, "2026-04-09")).toBe("STAY_OVER");
    expect(getErrorCode(null, "2026-04-10")).toBeUndefined();
    expect(getErrorCode("2026-05-01", "2026-05-01")).toBeUndefined();
  });
});
