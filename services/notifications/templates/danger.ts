/**
 * The templates for a report of danger, such as a smell of gas. They are sent regardless of preferences and quiet
 * hours.
 */
import type { Danger } from "#shared/danger/kinds";
import { CHANNELS } from "../channels/schemas.ts";
import type { TemplateDef } from "./template.ts";

export interface DangerVariables {
  danger_advice: { number: number; reason: Danger };
  /** `place` names the building and the unit, such as "Rose House, B 2.01". */
  danger_alert: { number: number; reason: Danger; title: string; place: string };
}
type DangerTemplate = keyof DangerVariables;

export const DANGER_TEMPLATES: Readonly<Record<DangerTemplate, TemplateDef>> = {
  danger_advice: { topic: "emergencies", channels: ["in_app", "email", "push"] },
  danger_alert: { topic: "emergencies", channels: CHANNELS },
};

export const DANGER_SAMPLES: DangerVariables = {
  danger_advice: { number: 7, reason: "gas" },
  danger_alert: {
    number: 7,
    reason: "gas",
    title: "Odd smell in the kitchen",
    place: "Rose House, B 2.01",
  },
};
