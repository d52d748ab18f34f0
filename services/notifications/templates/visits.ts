/** Who comes for a ticket, and when: variables, channels and examples. */
import { CHANNELS } from "../channels/schemas.ts";
import type { TemplateDef } from "./template.ts";

export interface TicketName {
  number: number;
  title?: string;
}

export interface Visit extends TicketName {
  /** The building's own staff come, and no provider. Such a visit has no length, so `endsAt` equals `startsAt`. */
  isByStaff?: boolean;
  /** The reader is the member of staff who makes the visit. */
  isForVisitor?: boolean;
  /** The provider's. null: they have deleted their account. */
  name: string | null;
  startsAt: string;
  endsAt: string;
  timeZone: string;
}
export interface VisitVariables {
  visit_booked: Visit;
  visit_moved: Visit;
  visit_cancelled: Visit;
}
export type VisitTemplate = keyof VisitVariables;

const told: TemplateDef = { topic: "tickets", channels: CHANNELS };
export const VISIT_TEMPLATES: Readonly<Record<VisitTemplate, TemplateDef>> = {
  visit_booked: told,
  visit_moved: told,
  visit_cancelled: told,
};

const sample: Visit = {
  number: 7,
  title: "Leaking tap",
  isByStaff: false,
  isForVisitor: false,
  name: "Pipes Ltd",
  startsAt: "2030-03-02T08:00:00.000Z",
  endsAt: "2030-03-02T10:00:00.000Z",
  timeZone: "Europe/Berlin",
};
export const VISIT_SAMPLES: VisitVariables = {
  visit_booked: sample,
  visit_moved: sample,
  visit_cancelled: sample,
};
