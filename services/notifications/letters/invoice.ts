/**
 * Sends an invoice, a credit note or a reminder by e-mail to a payer who has no user account. The payer's address and
 * name are fetched when the e-mail is sent, so that this service doesn't store them.
 */
import type { JobKind, NewJob } from "#backbone";
import { computeRetry, type DeliverTools } from "../delivery/deliver.ts";
import { recordDirectMailFailure } from "../delivery/failures.ts";
import { loadBuildingBrand } from "../mail/building-brand.ts";
import { isDebtPaid, loadDetails } from "../mail/details.ts";
import { laneName } from "../planning/plan.ts";
import { addGreetingAndLinks } from "../templates/mail/compose.ts";
import { getCatalogue, render } from "../templates/render.ts";
import type { TemplateVariables } from "../templates/templates.ts";
import { type DirectMail, sendDirectMail } from "./direct-mail.ts";

const JOB_KIND = "mail-invoice";

type InvoiceTemplate = "invoice_issued" | "invoice_overdue" | "account_overdue";

export interface InvoiceMail {
  eventId: string;
  /** Absent if the e-mail is a reminder of all the payer's debts instead of one invoice. */
  invoiceId?: string;
  buildingId: string;
  template: InvoiceTemplate;
  variables: TemplateVariables[InvoiceTemplate];
}

/** Returns the job that sends the e-mail. It has low priority, because a whole building is charged at once. */
export const buildInvoiceMailJob = (data: InvoiceMail): NewJob<InvoiceMail> => ({
  kind: JOB_KIND,
  key: data.eventId,
  data,
  lane: laneName("email", "bulk"),
});

/**
 * Fetches the payer's address and renders the e-mail. Returns undefined if no address is known, or if the e-mail is a
 * reminder of a debt that has been paid meanwhile.
 */
async function loadInvoiceMail(
  { eventId, invoiceId: id, buildingId, template, variables }: InvoiceMail,
  tools: DeliverTools,
): Promise<DirectMail | undefined> {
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
  const { details } = await loadDetails(tools, {
    template,
    subject,
    variables,
    houseId: buildingId,
  });
  if (isDebtPaid(template, details)) return undefined;
  const { title, body } = render(template, "email", variables, locale, "UTC", details);
  return {
    id: eventId,
    template,
    email,
    locale,
    title,
    body: addGreetingAndLinks(template, body, getCatalogue(locale), { name }),
    house: await loadBuildingBrand(tools.deps.read, buildingId),
  };
}

export const mailInvoice: JobKind<"notifications", InvoiceMail> = {
  kind: JOB_KIND,
  async run(job, tools) {
    const mail = await loadInvoiceMail(job.data, tools);
    if (mail) await sendDirectMail(tools, mail, job);
    return async () => {};
  },
  retryAfter: (failures, error, { dueAt }, now) =>
    computeRetry(failures, error, dueAt, now),
  giveUp: (job, error) => recordDirectMailFailure(job, error, job.data.template),
};
