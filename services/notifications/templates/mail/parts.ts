/**
 * Defines the parts of each template's e-mail, for all languages. A template without an entry uses its short title and
 * body.
 */
import type { Money } from "#shared/money";
import type {
  Catalogue,
  Slot,
  Template,
  TemplateText,
  TemplateVariables,
} from "../templates.ts";
import type { MailDetails } from "./details.ts";
import type { Label, MailTexts } from "./words.ts";

type OptionalText = string | false | null | undefined;
export type Facts = Partial<Record<Label, OptionalText>>;

export interface MailParts {
  /** The e-mail's subject. The default is the template's title. */
  subject?: string;
  /** The first paragraph, which says what has happened. The default is the template's title. */
  lead?: string;
  /** Labelled values that are listed after the first paragraph, such as "Building: Rose House". */
  facts?: Facts;
  /**
   * The paragraphs after the facts, which give details and say what to do by when. The default is the template's body.
   */
  paragraphs?: OptionalText[];
}

export interface MailContext extends MailTexts, MailDetails {
  text: TemplateText;
  write: Catalogue["write"];
  /** The reader's time zone, or else the building's. */
  zone: string;
}

const joinSentences = (...parts: OptionalText[]): string =>
  parts.filter(Boolean).join(" ");
const toNameValues = (name: string | null) => ({
  name: name ?? "",
  hasName: Boolean(name),
});
const formatInGroupsOfFour = (code: string): string =>
  code.replace(/(.{4})(?=.)/g, "$1 ");
const formatQuote = (text: OptionalText): OptionalText =>
  text && `> ${text.replaceAll("\n", "\n> ")}`;

const buildStaffFacts = ({ ticket, priority, formatTime, zone }: MailContext): Facts => ({
  priority: ticket && priority(ticket.priority),
  solveBy: ticket && formatTime(ticket.solveBy, zone),
});

const describeRefund = (
  refund: Money | null | undefined,
  { sentences, formatMoney }: MailContext,
): OptionalText =>
  refund &&
  joinSentences(
    sentences.refund({ sum: formatMoney(refund) }),
    sentences.creditNoteFollows,
  );

function describeNextStep(status: string, { sentences }: MailContext): OptionalText {
  if (status === "confirmed") return sentences.cancelIfAway;
  if (status === "pending_approval") return sentences.awaitApproval;
  return ["rejected", "expired", "no_show"].includes(status) && sentences.bookAgain;
}

const buildInvoiceFacts = ({ invoice, booking, formatDate }: MailContext): Facts => ({
  purpose: invoice?.purpose ?? booking?.resourceName,
  period:
    invoice?.period &&
    [...new Set([invoice.period.from, invoice.period.to])]
      .map((day) => formatDate(day, "UTC"))
      .join(" – "),
});

const buildPaymentParts = (_: unknown, context: MailContext): MailParts => ({
  facts: { ...buildInvoiceFacts(context), invoice: context.invoice?.number },
  paragraphs: [context.text.body],
});

/** Returns the payee, IBAN and payment reference for a bank transfer, or undefined if the invoice has no IBAN. */
const buildBankFacts = ({ invoice }: MailContext): Facts | undefined =>
  invoice?.iban
    ? {
        payee: invoice.payee,
        iban: formatInGroupsOfFour(invoice.iban),
        reference: invoice.reference
          ? formatInGroupsOfFour(invoice.reference)
          : invoice.number,
      }
    : undefined;

const formatPdfLink = ({ invoice, sentences }: MailContext): OptionalText =>
  invoice && `${sentences.pdf}\n${invoice.link}`;

/**
 * Returns the parts of the e-mail for a paid invoice. The payer gets no other e-mail about the purchase, so this one
 * also gives the status of the booking or job.
 */
function buildPaidInvoiceParts(
  { number, total }: TemplateVariables["invoice_issued"],
  context: MailContext,
): MailParts {
  const { booking, job, sentences } = context;
  const paymentFacts = { amount: context.formatMoney(total), invoice: number };
  if (booking?.status !== "confirmed" && booking?.status !== "pending_approval") {
    const jobOutcome =
      job && (job.isCancelled ? sentences.jobCancelledWithFee : sentences.jobInvoiced);
    return {
      lead: joinSentences(jobOutcome, !job?.isCancelled && sentences.invoiceIsPaid),
      facts: { ...buildInvoiceFacts(context), ...paymentFacts },
      paragraphs: [formatPdfLink(context)],
    };
  }
  const { resourceName: resource, from: startsAt, to: endsAt, status } = booking;
  const timeZone = context.building?.timeZone ?? context.zone;
  const slot: Slot = { resource, startsAt, endsAt, timeZone, readerZone: context.zone };
  const { title } = context.write("booking_created", { ...slot, status });
  return {
    subject: `${title} (${context.labels.invoice} ${number})`,
    lead: `${title}. ${sentences.invoiceIsPaid}`,
    facts: { time: context.formatPeriod(slot), ...paymentFacts },
    paragraphs: [describeNextStep(status, context), formatPdfLink(context)],
  };
}

export const MAIL_PARTS_BY_TEMPLATE: {
  readonly [T in Template]?: (
    variables: TemplateVariables[T],
    context: MailContext,
  ) => MailParts;
} = {
  ticket_created: ({ title }, { sentences, ticket }) => ({
    lead: sentences.thanksForReport,
    facts: { ticket: title },
    paragraphs: [formatQuote(ticket?.quote)],
  }),
  ticket_reported: ({ name, title, priority }, context) => ({
    lead: context.sentences.reported(toNameValues(name)),
    facts: {
      ticket: title,
      ...buildStaffFacts(context),
      priority: context.priority(context.ticket?.priority ?? priority),
    },
    paragraphs: [formatQuote(context.ticket?.quote), context.sentences.assignIt],
  }),
  danger_alert: (_, { text, ticket }) => ({
    paragraphs: [text.body, formatQuote(ticket?.quote)],
  }),
  ticket_assigned: (_, context) => ({
    facts: buildStaffFacts(context),
    paragraphs: [formatQuote(context.ticket?.quote), context.sentences.answerReporter],
  }),
  ticket_unassigned: (_, context) => ({ facts: buildStaffFacts(context) }),
  ticket_overdue: (_, { text, sentences }) => ({
    paragraphs: [text.body, sentences.catchUp],
  }),
  ticket_commented: ({ name, photo }, { sentences, ticket }) => ({
    lead: (photo ? sentences.sentPhoto : sentences.commented)(toNameValues(name)),
    paragraphs: [formatQuote(ticket?.quote), sentences.answerInTicket],
  }),
  ticket_status_changed: (
    { to, reason, resolution, mainNumber },
    { ticket, text, sentences, formatTime, zone },
  ) => ({
    facts: {
      deferredUntil:
        to === "deferred" && ticket?.deferUntil && formatTime(ticket.deferUntil, zone),
    },
    paragraphs: [
      Boolean(reason || resolution || mainNumber) && text.body,
      to === "resolved" &&
        ticket?.closesAt &&
        sentences.reopenBy({ time: formatTime(ticket.closesAt, zone) }),
    ],
  }),
  moderation_case_created: (_, { text, sentences }) => ({
    paragraphs: [joinSentences(text.body, sentences.decideCase)],
  }),
  comment_created: ({ text }) => ({ paragraphs: [formatQuote(text)] }),
  message_sent: ({ text }) => ({ paragraphs: [formatQuote(text)] }),
  booking_created: ({ status, price, payBy, ...slot }, context) => ({
    facts: {
      time: context.formatPeriod(slot),
      price: price && context.formatMoney(price),
    },
    paragraphs: [
      status === "pending_payment" && price && payBy
        ? context.sentences.payBooking({
            sum: context.formatMoney(price),
            time: context.formatTime(payBy, context.zone),
          })
        : describeNextStep(status, context),
    ],
  }),
  booking_to_approve: (slot, { formatPeriod, sentences, formatTime, zone }) => ({
    facts: { time: formatPeriod(slot) },
    paragraphs: [sentences.approveBefore({ time: formatTime(slot.startsAt, zone) })],
  }),
  booking_series_created: ({ status }, context) => ({
    paragraphs: [context.text.body, describeNextStep(status, context)],
  }),
  booking_status_changed: (
    { status, reason, refund, isClosed, isReopened, ...slot },
    context,
  ) =>
    isClosed || isReopened
      ? { paragraphs: [context.text.body] }
      : {
          facts: { time: context.formatPeriod(slot), reason },
          paragraphs: [
            describeRefund(refund, context),
            describeNextStep(status, context),
          ],
        },
  booking_moved: (_, { text, sentences }) => ({
    paragraphs: [text.body, sentences.cancelIfAway],
  }),
  booking_cancelled: ({ reason, refund, ...slot }, context) => ({
    facts: { time: context.formatPeriod(slot), reason },
    paragraphs: [describeRefund(refund, context), context.sentences.bookAgain],
  }),
  invoice_issued: (variables, context) => {
    const { status, total, dueAt, timeZone } = variables;
    if (status === "paid") return buildPaidInvoiceParts(variables, context);
    if (status !== "due")
      return {
        lead: context.text.body,
        facts: buildInvoiceFacts(context),
        paragraphs: [formatPdfLink(context)],
      };
    const bankFacts = buildBankFacts(context);
    const unpaidAmount = context.invoice?.rest ?? 0;
    const amount = unpaidAmount > 0 ? unpaidAmount : total.amount;
    const paidPart = { ...total, amount: total.amount - amount };
    return {
      lead: joinSentences(
        context.sentences.invoiceIsDue,
        paidPart.amount > 0 &&
          context.sentences.partlySettled({ sum: context.formatMoney(paidPart) }),
      ),
      facts: {
        ...buildInvoiceFacts(context),
        amount: context.formatMoney({ ...total, amount }),
        ...bankFacts,
      },
      paragraphs: [
        bankFacts && dueAt
          ? context.sentences.transfer({ date: context.formatDate(dueAt, timeZone) })
          : context.text.body,
        formatPdfLink(context),
      ],
    };
  },
  invoice_overdue: ({ rest }, context) => ({
    lead: context.text.body,
    facts: {
      ...buildInvoiceFacts(context),
      amount: context.formatMoney(rest),
      ...buildBankFacts(context),
    },
    paragraphs: [
      buildBankFacts(context) && context.sentences.transferNow,
      formatPdfLink(context),
    ],
  }),
  account_overdue: (
    variables,
    { arrears, text, write, sentences, formatMoney, formatDate, debtKinds },
  ) => {
    if (!arrears) return { lead: text.body, paragraphs: [] };
    const { currency, debts, payee, iban, reference } = arrears;
    const overdue = { amount: arrears.total, currency };
    const { title, body } = write("account_overdue", { ...variables, overdue });
    const debtLines = debts.map(({ kind, number, text, dueOn, rest: amount }) => {
      const debtLabel = [number ?? debtKinds[kind], text].filter(Boolean).join(", ");
      return `* ${sentences.dueDebt({ what: debtLabel, date: formatDate(dueOn, "UTC"), sum: formatMoney({ amount, currency }) })}`;
    });
    const isCreditorReference = /^RF\d\d\w+$/.test(reference);
    return {
      subject: title,
      lead: `${body}\n\n${debtLines.join("\n")}`,
      facts: {
        amount: formatMoney(overdue),
        ...(iban && {
          payee,
          iban: formatInGroupsOfFour(iban),
          reference: isCreditorReference ? formatInGroupsOfFour(reference) : reference,
        }),
      },
      paragraphs: [iban && sentences.transferNow],
    };
  },
  payment_succeeded: (_, context) => ({
    facts: { ...buildInvoiceFacts(context), invoice: context.invoice?.number },
  }),
  payment_failed: (_, context) => ({
    facts: { ...buildInvoiceFacts(context), invoice: context.invoice?.number },
    paragraphs: [context.text.body, context.sentences.payAgain],
  }),
  payment_returned: buildPaymentParts,
  resident_payment_returned: buildPaymentParts,
  refund_issued: ({ isByBank }, context) => ({
    facts: { ...buildInvoiceFacts(context), invoice: context.invoice?.number },
    paragraphs: [
      joinSentences(context.text.body, !isByBank && context.sentences.creditNoteFollows),
    ],
  }),
  refund_failed: buildPaymentParts,
  resident_refund_failed: buildPaymentParts,
  quote_requested: ({ text }, { sentences }) => ({
    paragraphs: [formatQuote(text), sentences.makeOffer],
  }),
  quote_offered: (
    { work, until },
    { text, sentences, formatPeriod, formatTime, zone },
  ) => ({
    facts: { time: work && formatPeriod({ ...work, readerZone: zone }) },
    paragraphs: [
      joinSentences(
        text.body,
        until && sentences.offerEnds({ time: formatTime(until, zone) }),
      ),
    ],
  }),
  quote_accepted: (
    { work, price, payBy },
    { text, sentences, formatPeriod, formatMoney, formatTime, zone },
  ) => ({
    facts: {
      time: work && formatPeriod({ ...work, readerZone: zone }),
      price: price && formatMoney(price),
    },
    paragraphs: [
      joinSentences(
        text.body,
        payBy && sentences.customerPaysBy({ time: formatTime(payBy, zone) }),
      ),
    ],
  }),
  job_booked: (
    { price, onAccount, ...work },
    { sentences, formatPeriod, formatMoney },
  ) => ({
    facts: { time: formatPeriod(work), price: price && formatMoney(price) },
    paragraphs: [onAccount ? sentences.jobOnAccount : sentences.jobIsPaid],
  }),
  job_moved: (work, { formatPeriod }) => ({
    facts: { time: formatPeriod(work) },
    paragraphs: [],
  }),
  job_status_changed: ({ reason, refund, acceptBy, ...work }, context) => ({
    facts: { time: context.formatPeriod(work), reason },
    paragraphs: [
      acceptBy &&
        context.sentences.acceptBy({ time: context.formatTime(acceptBy, context.zone) }),
      describeRefund(refund, context),
    ],
  }),
};
