import { Phone, TriangleAlert } from "lucide-preact";
import type { ComponentChildren, VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { t } from "./words.ts";

/** Every advice names it. */
const EMERGENCY_NUMBER = "112";

export const Advice = ({
  of,
  children,
}: {
  of: Omit<NonNullable<Ticket["danger"]>, "reportedAt"> | null;
  children?: ComponentChildren;
}): VNode | null =>
  of && (
    <div class="alert alert-danger" role="alert">
      <strong class="d-flex align-items-center gap-2 mb-1">
        <TriangleAlert aria-hidden="true" /> {of.name}
      </strong>
      {of.advice}
      <div class="mt-2 d-print-none">
        <a class="btn btn-danger" href={`tel:${EMERGENCY_NUMBER}`}>
          <Phone aria-hidden="true" /> {t.call({ number: EMERGENCY_NUMBER })}
        </a>
      </div>
      {of.isAlarmWithheld && <strong class="d-block mt-2">{t.withheld}</strong>}
      {children}
    </div>
  );

/** What the rules found in a text whose author has said that nobody is in danger. */
export const Denial = ({ of }: { of: Pick<Ticket, "deniedDanger"> }): VNode | null =>
  of.deniedDanger ? (
    <div class="small text-warning-emphasis mb-1">{t.denied(of.deniedDanger)}</div>
  ) : null;
