/** Tests the portal's conversion between a building's local time and UTC. */
import { describe, expect, it } from "@jest/globals";
import { toInstant, toWallClock } from "../../../portal/marketplace/wall-clock.ts";

describe("local time of a building", () => {
  it.each([
    ["Europe/Berlin", "2027-01-15", "09:00", "2027-01-15T08:00:00.000Z"],
    ["Europe/Berlin", "2027-03-28", "01:45", "2027-03-28T00:45:00.000Z"],
    ["Europe/Berlin", "2027-03-28", "03:00", "2027-03-28T01:00:00.000Z"],
    ["America/New_York", "2027-11-07", "03:00", "2027-11-07T08:00:00.000Z"],
    ["Asia/Kathmandu", "2027-01-01", "00:00", "2026-12-31T18:15:00.000Z"],
  ])("converts to UTC and back in %s on %s at %s", (zone, day, time, at) => {
    expect(toInstant(day, time, zone)).toBe(at);
    expect(toWallClock(at, zone)).toBe(`${day}T${time}`);
  });
});
