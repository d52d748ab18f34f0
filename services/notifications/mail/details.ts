/**
 * Looks up what an e-mail says about its building, ticket or invoice. It is asked for at sending, so it is current, and
 * no copy of people's texts waits here.
 */
import type { JobTools } from "#backbone";
import { excerpt } from "#backbone/basics";
import { getErrorCode } from "#backbone/support";
import type { NotificationDoc, Subject } from "../model.ts";
import type { Details } from "../templates/mail/details.ts";
import type { Template, TemplateVariables } from "../templates/templates.ts";

type Tools = JobTools<"notifications">;
type About = Pick<NotificationDoc, "template" | "subject" | "variables" | "houseId"> & {
  userId?: string;
};

export interface Found {
  details: Details;
  /** Whose text is quoted. A stored copy of the e-mail is deleted with their account. */
  quotedId?: string;
}

const QUOTE_LENGTH = 1_000;
const DESCRIBED: readonly Template[] = [
  "ticket_created",
  "ticket_reported",
  "ticket_assigned",
  "danger_alert",
];

export async function detailsOf(tools: Tools, doc: About): Promise<Found> {
  const [building, found] = await Promise.all([
    doc.houseId === undefined ? null : tools.deps.read.building(doc.houseId),
    aboutSubject(tools, doc),
  ]);
  if (!building?.name) return found;
  const { name, address, timeZone = "UTC" } = building;
  return { ...found, details: { ...found.details, house: { name, address, timeZone } } };
}

/** Whether what a reminder asks for was paid while it waited, as after an outage. */
export const isSettled = (template: Template, { arrears, invoice }: Details): boolean =>
  arrears === null || (template === "invoice_overdue" && invoice?.rest === 0);

/** An e-mail without these details is better than one that waits for another service. */
const ifAvailable = <T>({ logger }: Tools, answer: Promise<T>): Promise<T | undefined> =>
  answer.catch((error: unknown) => {
    logger.debug(`An e-mail goes out without its details: ${getErrorCode(error)}`);
    return undefined;
  });

async function aboutSubject(tools: Tools, doc: About): Promise<Found> {
  const { subject, variables = {} } = doc;
  if (subject?.type === "ticket") return aboutTicket(tools, doc, subject.id);
  if (doc.template === "account_overdue") {
    const { accountId: id, overdue } = variables as TemplateVariables["account_overdue"];
    const { notice } = await tools.call("billing.reminderNotice", {
      id,
      currency: overdue.currency,
    });
    return { details: { arrears: notice } };
  }
  const { paidFor } = variables as { paidFor?: Subject };
  if (subject?.type === "invoice") {
    // The link to the PDF is the point of this e-mail, so it waits for billing.
    const invoice = await aboutInvoice(tools, subject.id, doc.userId);
    return {
      details: { ...invoice, ...(await ifAvailable(tools, aboutSale(tools, paidFor))) },
    };
  }
  const about =
    paidFor?.type === "invoice"
      ? aboutInvoice(tools, paidFor.id, doc.userId)
      : aboutSale(tools, paidFor);
  return { details: { ...(await ifAvailable(tools, about)) } };
}

async function aboutTicket(
  tools: Tools,
  { template, variables = {} }: About,
  id: string,
): Promise<Found> {
  const { commentId } = variables as { commentId?: string };
  const asked = { id, ...(commentId !== undefined && { commentId }) };
  const brief = await ifAvailable(tools, tools.call("tickets.brief", asked));
  if (!brief) return { details: {} };
  const { description, comment, ...ticket } = brief;
  const said = DESCRIBED.includes(template) ? description : comment;
  if (!said) return { details: { ticket } };
  const quote = excerpt(said.text, QUOTE_LENGTH);
  return { details: { ticket: { ...ticket, quote } }, quotedId: said.authorId };
}

async function aboutInvoice(
  { call, deps }: Tools,
  id: string,
  userId: string | undefined,
): Promise<Details> {
  const { token, invoice } = await call("billing.invoiceLink", {
    id,
    ...(userId && { userId }),
  });
  // A node of an earlier release answers with the token alone.
  const unknown = {
    number: null,
    purpose: "",
    period: null,
    payee: "",
    iban: null,
    reference: null,
  };
  return { invoice: { ...(invoice ?? unknown), link: deps.links.invoice(token) } };
}

async function aboutSale({ call }: Tools, sale: Subject | undefined): Promise<Details> {
  if (sale?.type === "booking")
    return { booking: await call("booking.receipt", { id: sale.id }) };
  if (sale?.type !== "quote") return {};
  const { isCancelled } = await call("marketplace.receipt", { id: sale.id });
  return { job: { isCancelled } };
}
