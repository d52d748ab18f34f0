/** The dangers that can't wait for a person to read a report. Of several in one text, the first counts. */
export const DANGERS = [
  "gas",
  "fire",
  "electricity",
  "trapped",
  "falling",
  "water",
  "entrance",
] as const;
export type Danger = (typeof DANGERS)[number];
