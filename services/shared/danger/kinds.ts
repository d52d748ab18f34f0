/**
 * The kinds of danger that need an alert before anybody has read the report. They are ordered by severity, so if a text
 * reports several, the first in this list is used.
 */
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
/** A kind of danger, or `other` if the kind is uncertain or is none of the listed kinds. */
export type Danger = (typeof DANGERS)[number] | "other";

export interface DetectedDanger {
  kind: Danger;
  isSure: boolean;
}

/**
 * Returns the kind of danger to report, or `other` if the kind is uncertain. Advice for the wrong kind can do harm,
 * such as "stay with the person" in a fire.
 */
export const toReportedDanger = ({ kind, isSure }: DetectedDanger): Danger =>
  isSure ? kind : "other";

/**
 * The dangers that are published in their own event instead of `ticket.danger_reported`. The consumers of
 * `ticket.danger_reported` accept only dangers that concern the building, such as gas or fire.
 */
export const EMERGENCIES = ["violence", "medical", "other"] as const;
export const isEmergency = (danger: Danger): danger is (typeof EMERGENCIES)[number] =>
  EMERGENCIES.some((emergency) => emergency === danger);
