/** The templates that announce a visit to fix a ticket's problem, with their variables, channels and sample values. */
import { CHANNELS } from "../channels/schemas.ts";
import type { TemplateDef } from "./template.ts";

export interface TicketName {
  number: number;
  title?: string;
}

export interface Visit extends TicketName {
  /**
   * True if the building's own staff make the visit instead of a provider. Such a visit has no duration, so `endsAt`
   * equals `startsAt`.
   */
  isByStaff?: boolean;
  /** True if the recipient is the member of staff who makes the visit. */
  isForVisitor?: boolean;
  /** True if the recipient lives in the visited unit, but can't read the ticket. */
  isForUnit?: boolean;
  /** The provider's name. It is null if staff make the visit, or if the provider has deleted their account. */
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

const VISIT_TEMPLATE: TemplateDef = { topic: "tickets", channels: CHANNELS };
export const VISIT_TEMPLATES: Readonly<Record<VisitTemplate, TemplateDef>> = {
  visit_booked: VISIT_TEMPLATE,
  visit_moved: VISIT_TEMPLATE,
  visit_cancelled: VISIT_TEMPLATE,
};

const sample: Visit = {
  number: 7,
  title: "Leaking tap",
  isByStaff: false,
  isForVisitor: false,
  isForUnit: false,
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
