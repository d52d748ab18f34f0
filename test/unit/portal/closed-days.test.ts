/** Tests how the portal converts between periods of closure and special days. */
import { expect, it } from "@jest/globals";
import {
  addClosure,
  listClosures,
  removeClosure,
} from "../../../portal/rooms/closed-days.ts";

const today = "2027-01-05";
const past = { date: "2026-12-24", hours: [] };
const yearly = { date: "2020-05-01", hours: [], yearly: true };
const shortDay = { date: "2027-02-02", hours: [{ from: "10:00", to: "12:00" }] };
const painting = { from: "2027-01-30", to: "2027-02-01", note: "Painting" };

it("a closure is listed as one period, and removing it leaves the other special days", () => {
  const days = addClosure([yearly, past, shortDay], painting, { today, maxDays: 400 });
  expect(listClosures(days, today)).toEqual([painting]);
  expect(removeClosure(days, painting)).toEqual([yearly, past, shortDay]);
});

it("a full list loses only days that have passed", () => {
  const days = addClosure([yearly, past, shortDay], painting, { today, maxDays: 3 });
  expect(days.map(({ date }) => date)).toEqual([
    yearly.date,
    "2027-01-30",
    "2027-01-31",
    "2027-02-01",
    shortDay.date,
  ]);
});
