/**
 * Loads the details that an e-mail gives about its building, ticket or invoice. They are loaded when the e-mail is
 * sent, so that they are current, and so that queued e-mails hold no copy of a ticket's description or comments.
 */
import type { JobTools } from "#backbone";
import { excerpt } from "#backbone/basics";
import { getErrorCode } from "#backbone/support";
import type { NotificationDoc, NotificationSubject } from "../model.ts";
import type { MailDetails } from "../templates/mail/details.ts";
import type { Template, TemplateVariables } from "../templates/templates.ts";

type Tools = JobTools<"notifications">;
type MailSource = Pick<
  NotificationDoc,
  "template" | "subject" | "variables" | "houseId"
> & {
  userId?: string;
};

export interface LoadedDetails {
  details: MailDetails;
  /** The users whose texts the details quote. A stored e-mail is deleted if one of them deletes their account. */
  quotedUserIds?: string[];
}

const MAX_QUOTE_LENGTH = 1_000;
const TEMPLATES_QUOTING_DESCRIPTION: readonly Template[] = [
  "ticket_created",
  "ticket_reported",
  "ticket_assigned",
  "danger_alert",
];

export async function loadDetails(tools: Tools, doc: MailSource): Promise<LoadedDetails> {
  const [building, subjectDetails] = await Promise.all([
    doc.houseId === undefined ? null : tools.deps.read.building(doc.houseId),
    loadSubjectDetails(tools, doc),
  ]);
  if (!building?.name) return subjectDetails;
  const { name, address, timeZone = "UTC" } = building;
  return {
    ...subjectDetails,
    details: { ...subjectDetails.details, building: { name, address, timeZone } },
  };
}

/**
 * Returns true if the e-mail is a reminder of a debt that was paid while the e-mail waited, for example during an
 * outage.
 */
export const isDebtPaid = (
  template: Template,
  { arrears, invoice }: MailDetails,
): boolean => arrears === null || (template === "invoice_overdue" && invoice?.rest === 0);

/**
 * Returns undefined if the request fails. The e-mail is then sent without these details, instead of waiting for the
 * other service.
 */
const ignoreFailure = <T>(
  { logger }: Tools,
  request: Promise<T>,
): Promise<T | undefined> =>
  request.catch((error: unknown) => {
    logger.debug(`An e-mail goes out without its details: ${getErrorCode(error)}`);
    return undefined;
  });

async function loadSubjectDetails(tools: Tools, doc: MailSource): Promise<LoadedDetails> {
  const { subject, variables = {} } = doc;
  if (subject?.type === "ticket") return loadTicketDetails(tools, doc, subject.id);
  if (doc.template === "account_overdue") {
    const { accountId: id, overdue } = variables as TemplateVariables["account_overdue"];
    const { notice } = await tools.call("billing.reminderNotice", {
      id,
      currency: overdue.currency,
    });
    return { details: { arrears: notice } };
  }
  const { paidFor } = variables as { paidFor?: NotificationSubject };
  if (subject?.type === "invoice") {
    // The e-mail is useless without the link to the PDF, so a failure of this call is not ignored, and the e-mail is
    // retried.
    const invoice = await loadInvoiceDetails(tools, subject.id, doc.userId);
    return {
      details: {
        ...invoice,
        ...(await ignoreFailure(tools, loadPurchaseDetails(tools, paidFor))),
      },
    };
  }
  const detailsRequest =
    paidFor?.type === "invoice"
      ? loadInvoiceDetails(tools, paidFor.id, doc.userId)
      : loadPurchaseDetails(tools, paidFor);
  return { details: { ...(await ignoreFailure(tools, detailsRequest)) } };
}

async function loadTicketDetails(
  tools: Tools,
  { template, variables = {} }: MailSource,
  id: string,
): Promise<LoadedDetails> {
  const { commentId } = variables as { commentId?: string };
  const params = { id, ...(commentId !== undefined && { commentId }) };
  const ticketSummary = await ignoreFailure(tools, tools.call("tickets.brief", params));
  if (!ticketSummary) return { details: {} };
  const { description, comment, ...ticket } = ticketSummary;
  const quotedText = TEMPLATES_QUOTING_DESCRIPTION.includes(template)
    ? description
    : comment;
  // The author of the description is the reporter, who has also written the title.
  const quotedUserIds = [description, comment].flatMap((text) => text?.authorId ?? []);
  if (!quotedText) return { details: { ticket }, quotedUserIds };
  const quote = excerpt(quotedText.text, MAX_QUOTE_LENGTH);
  return { details: { ticket: { ...ticket, quote } }, quotedUserIds };
}

async function loadInvoiceDetails(
  { call, deps }: Tools,
  id: string,
  userId: string | undefined,
): Promise<MailDetails> {
  const { token, invoice } = await call("billing.invoiceLink", {
    id,
    ...(userId && { userId }),
  });
  // Billing returns only the token for an invoice that it doesn't know. An error would hold back a whole digest.
  const emptyInvoice = {
    number: null,
    purpose: "",
    period: null,
    payee: "",
    iban: null,
    reference: null,
  };
  return { invoice: { ...(invoice ?? emptyInvoice), link: deps.links.invoice(token) } };
}

async function loadPurchaseDetails(
  { call }: Tools,
  purchase: NotificationSubject | undefined,
): Promise<MailDetails> {
  if (purchase?.type === "booking")
    return { booking: await call("booking.receipt", { id: purchase.id }) };
  if (purchase?.type !== "quote") return {};
  const { isCancelled } = await call("marketplace.receipt", { id: purchase.id });
  return { job: { isCancelled } };
}
