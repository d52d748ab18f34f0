/**
 * Sends an invoice, a credit note or a reminder by e-mail to a payer without a login. Address and name are requested when
 * it is sent, and not stored here.
 */
import type { JobKind, NewJob } from "#backbone";
import { type DeliverTools, retryAfter } from "../delivery/deliver.ts";
import { letterFailed } from "../delivery/failures.ts";
import { houseOf } from "../mail/building-brand.ts";
import { detailsOf, isSettled } from "../mail/details.ts";
import { laneName } from "../planning/plan.ts";
import { framed } from "../templates/mail/compose.ts";
import { catalogueOf, render } from "../templates/render.ts";
import type { TemplateVariables } from "../templates/templates.ts";
import { type Letter, sendLetter } from "./letter.ts";

const KIND = "mail-invoice";

type InvoiceTemplate = "invoice_issued" | "invoice_overdue" | "account_overdue";

export interface InvoiceMail {
  eventId: string;
  /** Absent in the reminder of a whole account. */
  invoiceId?: string;
  buildingId: string;
  template: InvoiceTemplate;
  variables: TemplateVariables[InvoiceTemplate];
}

/** Low priority, because a whole building is charged at once. */
export const invoiceMailJob = (data: InvoiceMail): NewJob<InvoiceMail> => ({
  kind: KIND,
  key: data.eventId,
  data,
  lane: laneName("email", "bulk"),
});

/** @returns undefined if no address is known, or a reminder has come too late */
async function letterOf(
  { eventId, invoiceId: id, buildingId, template, variables }: InvoiceMail,
  tools: DeliverTools,
): Promise<Letter | undefined> {
  const { addressee } =
    "accountId" in variables
      ? await tools.call("billing.reminderNotice", {
          id: variables.accountId,
          currency: variables.overdue.currency,
        })
      : await tools.call("billing.invoiceAddressee", { id: id ?? "" });
  if (!addressee) return undefined;
  const { email, name, language: locale } = addressee;
  const subject = id ? { type: "invoice", id } : null;
  const { details } = await detailsOf(tools, {
    template,
    subject,
    variables,
    houseId: buildingId,
  });
  if (isSettled(template, details)) return undefined;
  const { title, body } = render(template, "email", variables, locale, "UTC", details);
  return {
    id: eventId,
    template,
    email,
    locale,
    title,
    body: framed(template, body, catalogueOf(locale), { name }),
    house: await houseOf(tools.deps.read, buildingId),
  };
}

export const mailInvoice: JobKind<"notifications", InvoiceMail> = {
  kind: KIND,
  async run(job, tools) {
    const letter = await letterOf(job.data, tools);
    if (letter) await sendLetter(tools, letter, job);
    return async () => {};
  },
  retryAfter: (failures, error, { dueAt }, now) =>
    retryAfter(failures, error, dueAt, now),
  giveUp: (job, error) => letterFailed(job, error, job.data.template),
};
