import { at, invalid } from "#backbone/basics";

export const JournalTooLongError = invalid(
  "JOURNAL_TOO_LONG",
  (maxLines: number) =>
    `There are more than ${maxLines} lines between these days. Ask for a shorter time, a quarter for instance.`,
  () => at("/to", "is too long after from"),
);
