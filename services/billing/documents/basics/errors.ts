import { at, invalid } from "#backbone/basics";

export const DayAheadError = invalid(
  "DAY_AHEAD",
  (today: string, _pointer?: string) =>
    `Money comes today or has come before: it is ${today} there.`,
  (_, pointer = "/day") => at(pointer, "must not be in the future"),
);

export const DayImplausibleError = invalid(
  "DAY_IMPLAUSIBLE",
  (_path: string, day: string, firstYear: number, lastYear: number) =>
    `Check the year of ${day}: it must be between ${firstYear} and ${lastYear}.`,
  (path, _day, firstYear, lastYear) =>
    at(path, `must be in the years ${firstYear} to ${lastYear}`),
);
