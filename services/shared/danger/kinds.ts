/** The dangers that can't wait for a person to read a report. Of several in one text, the first counts. */
export const DANGERS = [
  "gas",
  "fire",
  "electricity",
  "violence",
  "medical",
  "trapped",
  "falling",
  "water",
  "entrance",
] as const;
/** `other`: an AI provider calls a report urgent, and names none of these. */
export type Danger = (typeof DANGERS)[number] | "other";

/** Consumers of `ticket.danger_reported` accept only the dangers of the building, so these have an event of their own. */
export const EMERGENCIES = ["violence", "medical", "other"] as const;
export const isEmergency = (danger: Danger): danger is (typeof EMERGENCIES)[number] =>
  EMERGENCIES.some((one) => one === danger);
