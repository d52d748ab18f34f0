import { invalid } from "#backbone/basics";

export const TooMuchWorkError = invalid(
  "TOO_MUCH_WORK",
  (limit: string) =>
    `This needs more than ${limit}, which is the limit. Split it into smaller parts.`,
);
