/** Lets the staff decide whether a reply also goes to reporters who have moved out. */
import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { CheckField } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { InputError } from "../ui/problem.tsx";
import { hasEnded } from "./terms.tsx";
import { t } from "./words.ts";

const listFormerReporters = (ticket: Ticket) =>
  [...(ticket.reporterId ? [ticket] : []), ...(ticket.duplicates ?? [])].filter(
    (member) => member.reporterLeft && !hasEnded(member),
  );

/** Says who has moved out. If one of them has written since, it asks who should read the reply. Nothing is preselected. */
export function FormerReportersField({ ticket }: { ticket: Ticket }): VNode | null {
  const reporters = listFormerReporters(ticket);
  if (reporters.length === 0) return null;
  const names = [...new Set(reporters.map(({ reporterName }) => reporterName))];
  const values = { names: names.join(", "), count: names.length };
  const asks = reporters.some(({ hasWrittenSinceLeaving }) => hasWrittenSinceLeaving);
  return (
    <fieldset class="former-reporters">
      <legend class="fs-6 fw-semibold mb-1">
        {t.haveLeft(values)} {asks && t.whoReads}
      </legend>
      <CheckField
        type={asks ? "radio" : "checkbox"}
        name="toFormer"
        value="yes"
        label={t.alsoTo(values)}
      />
      {asks && (
        <CheckField type="radio" name="toFormer" value="no" label={t.notTo(values)} />
      )}
    </fieldset>
  );
}

/** @throws InputError if the field's question has no answer */
export function readFormerReporters(
  ticket: Ticket,
  { text }: FormValues,
): { toFormerReporter?: boolean } {
  if (text("toFormer")) return { toFormerReporter: text("toFormer") === "yes" };
  if (
    listFormerReporters(ticket).some(
      ({ hasWrittenSinceLeaving }) => hasWrittenSinceLeaving,
    )
  )
    throw new InputError(t.chooseReaders);
  return {};
}

/** Returns the help for a field with a reason or a resolution, which reporters who have moved out don't get. */
export function describeReaders(...tickets: Ticket[]): string {
  const members = tickets.flatMap((ticket) => [ticket, ...(ticket.duplicates ?? [])]);
  const former = members.filter(({ reporterLeft }) => reporterLeft);
  if (former.length === 0) return t.reporterReads;
  if (members.length === 1) return t.reporterSeesStatus;
  const names = [...new Set(former.map(({ reporterName }) => reporterName))];
  return `${t.haveLeft({ names: names.join(", "), count: names.length })} ${t.onlyPresentRead}`;
}
