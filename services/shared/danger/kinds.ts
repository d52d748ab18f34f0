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
/** `other`: the kind is not sure, or is none of these. */
export type Danger = (typeof DANGERS)[number] | "other";

export interface Finding {
  kind: Danger;
  isSure: boolean;
}

/** The advice for a wrong kind does harm ("stay with the person" in a fire), so a guess is told as `other`. */
export const nameDanger = ({ kind, isSure }: Finding): Danger =>
  isSure ? kind : "other";

/** Consumers of `ticket.danger_reported` accept only the dangers of the building, so these have an event of their own. */
export const EMERGENCIES = ["violence", "medical", "other"] as const;
export const isEmergency = (danger: Danger): danger is (typeof EMERGENCIES)[number] =>
  EMERGENCIES.some((one) => one === danger);
