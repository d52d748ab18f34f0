import { at, invalid } from "#backbone/basics";

export const DayAheadError = invalid(
  "DAY_AHEAD",
  (today: string, _pointer?: string) =>
    `Money comes today or has come before: it is ${today} there.`,
  (_, pointer = "/day") => at(pointer, "must not be in the future"),
);

export const DayImplausibleError = invalid(
  "DAY_IMPLAUSIBLE",
  (_path: string, day: string, first: number, last: number) =>
    `Check the year of ${day}: it must be between ${first} and ${last}.`,
  (path, _day, first, last) => at(path, `must be in the years ${first} to ${last}`),
);
