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
  rest?: OptionalText[];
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
const groupByFour = (code: string): string => code.replace(/(.{4})(?=.)/g, "$1 ");
const formatQuote = (text: OptionalText): OptionalText =>
  text && `> ${text.replaceAll("\n", "\n> ")}`;

const buildStaffFacts = ({
  ticket,
  priority,
  at: formatTime,
  zone,
}: MailContext): Facts => ({
  priority: ticket && priority(ticket.priority),
  solveBy: ticket && formatTime(ticket.solveBy, zone),
});

const describeRefund = (
  refund: Money | null | undefined,
  { say: sentences, sum: formatMoney }: MailContext,
): OptionalText =>
  refund &&
  joinSentences(
    sentences.refund({ sum: formatMoney(refund) }),
    sentences.creditNoteFollows,
  );

function describeNextStep(status: string, { say: sentences }: MailContext): OptionalText {
  if (status === "confirmed") return sentences.cancelIfAway;
  if (status === "pending_approval") return sentences.awaitApproval;
  return ["rejected", "expired", "no_show"].includes(status) && sentences.bookAgain;
}

const buildInvoiceFacts = ({ invoice, booking, on: formatDate }: MailContext): Facts => ({
  purpose: invoice?.purpose ?? booking?.resourceName,
  period:
    invoice?.period &&
    [...new Set([invoice.period.from, invoice.period.to])]
      .map((day) => formatDate(day, "UTC"))
      .join(" – "),
});

/** Returns the payee, IBAN and payment reference for a bank transfer, or undefined if the invoice has no IBAN. */
const buildBankFacts = ({ invoice }: MailContext): Facts | undefined =>
  invoice?.iban
    ? {
        payee: invoice.payee,
        iban: groupByFour(invoice.iban),
        reference: invoice.reference ? groupByFour(invoice.reference) : invoice.number,
      }
    : undefined;

const formatPdfLink = ({ invoice, say: sentences }: MailContext): OptionalText =>
  invoice && `${sentences.pdf}\n${invoice.link}`;

/**
 * Returns the parts of the e-mail for a paid invoice. The payer gets no other e-mail about the purchase, so this one
 * also gives the status of the booking or job.
 */
function buildPaidInvoiceParts(
  { number, total }: TemplateVariables["invoice_issued"],
  context: MailContext,
): MailParts {
  const { booking, job, say: sentences } = context;
  const paymentFacts = { amount: context.sum(total), invoice: number };
  if (booking?.status !== "confirmed" && booking?.status !== "pending_approval") {
    const jobOutcome =
      job && (job.isCancelled ? sentences.jobCancelledWithFee : sentences.jobInvoiced);
    return {
      lead: joinSentences(jobOutcome, !job?.isCancelled && sentences.invoiceIsPaid),
      facts: { ...buildInvoiceFacts(context), ...paymentFacts },
      rest: [formatPdfLink(context)],
    };
  }
  const { resourceName: resource, from: startsAt, to: endsAt, status } = booking;
  const timeZone = context.house?.timeZone ?? context.zone;
  const slot: Slot = { resource, startsAt, endsAt, timeZone, readerZone: context.zone };
  const { title } = context.write("booking_created", { ...slot, status });
  return {
    subject: `${title} (${context.labels.invoice} ${number})`,
    lead: `${title}. ${sentences.invoiceIsPaid}`,
    facts: { time: context.when(slot), ...paymentFacts },
    rest: [describeNextStep(status, context), formatPdfLink(context)],
  };
}

export const MAIL_PARTS_BY_TEMPLATE: {
  readonly [T in Template]?: (
    variables: TemplateVariables[T],
    context: MailContext,
  ) => MailParts;
} = {
  ticket_created: ({ title }, { say: sentences, ticket }) => ({
    lead: sentences.thanksForReport,
    facts: { ticket: title },
    rest: [formatQuote(ticket?.quote)],
  }),
  ticket_reported: ({ name, title, priority }, context) => ({
    lead: context.say.reported(toNameValues(name)),
    facts: {
      ticket: title,
      ...buildStaffFacts(context),
      priority: context.priority(context.ticket?.priority ?? priority),
    },
    rest: [formatQuote(context.ticket?.quote), context.say.assignIt],
  }),
  danger_alert: (_, { text, ticket }) => ({
    rest: [text.body, formatQuote(ticket?.quote)],
  }),
  ticket_assigned: (_, context) => ({
    facts: buildStaffFacts(context),
    rest: [formatQuote(context.ticket?.quote), context.say.answerReporter],
  }),
  ticket_unassigned: (_, context) => ({ facts: buildStaffFacts(context) }),
  ticket_overdue: (_, { text, say: sentences }) => ({
    rest: [text.body, sentences.catchUp],
  }),
  ticket_commented: ({ name }, { say: sentences, ticket }) => ({
    lead: sentences.commented(toNameValues(name)),
    rest: [formatQuote(ticket?.quote), sentences.answerInTicket],
  }),
  ticket_status_changed: (
    { to, reason, resolution },
    { ticket, text, say: sentences, at: formatTime, zone },
  ) => ({
    facts: {
      deferredUntil:
        to === "deferred" && ticket?.deferUntil && formatTime(ticket.deferUntil, zone),
    },
    rest: [
      (reason || resolution) && text.body,
      to === "resolved" &&
        ticket?.closesAt &&
        sentences.reopenBy({ time: formatTime(ticket.closesAt, zone) }),
    ],
  }),
  moderation_case_created: (_, { text, say: sentences }) => ({
    rest: [joinSentences(text.body, sentences.decideCase)],
  }),
  comment_created: ({ text }) => ({ rest: [formatQuote(text)] }),
  message_sent: ({ text }) => ({ rest: [formatQuote(text)] }),
  booking_created: ({ status, price, payBy, ...slot }, context) => ({
    facts: { time: context.when(slot), price: price && context.sum(price) },
    rest: [
      status === "pending_payment" && price && payBy
        ? context.say.payBooking({
            sum: context.sum(price),
            time: context.at(payBy, context.zone),
          })
        : describeNextStep(status, context),
    ],
  }),
  booking_to_approve: (
    slot,
    { when: formatPeriod, say: sentences, at: formatTime, zone },
  ) => ({
    facts: { time: formatPeriod(slot) },
    rest: [sentences.approveBefore({ time: formatTime(slot.startsAt, zone) })],
  }),
  booking_series_created: ({ status }, context) => ({
    rest: [context.text.body, describeNextStep(status, context)],
  }),
  booking_status_changed: ({ status, reason, refund, ...slot }, context) => ({
    facts: { time: context.when(slot), reason },
    rest: [describeRefund(refund, context), describeNextStep(status, context)],
  }),
  booking_moved: (_, { text, say: sentences }) => ({
    rest: [text.body, sentences.cancelIfAway],
  }),
  booking_cancelled: ({ reason, refund, ...slot }, context) => ({
    facts: { time: context.when(slot), reason },
    rest: [describeRefund(refund, context), context.say.bookAgain],
  }),
  invoice_issued: (variables, context) => {
    const { status, total, dueAt, timeZone } = variables;
    if (status === "paid") return buildPaidInvoiceParts(variables, context);
    if (status !== "due")
      return {
        lead: context.text.body,
        facts: buildInvoiceFacts(context),
        rest: [formatPdfLink(context)],
      };
    const bankFacts = buildBankFacts(context);
    const unpaidAmount = context.invoice?.rest ?? 0;
    const amount = unpaidAmount > 0 ? unpaidAmount : total.amount;
    const paidPart = { ...total, amount: total.amount - amount };
    return {
      lead: joinSentences(
        context.say.invoiceIsDue,
        paidPart.amount > 0 && context.say.partlySettled({ sum: context.sum(paidPart) }),
      ),
      facts: {
        ...buildInvoiceFacts(context),
        amount: context.sum({ ...total, amount }),
        ...bankFacts,
      },
      rest: [
        bankFacts && dueAt
          ? context.say.transfer({ date: context.on(dueAt, timeZone) })
          : context.text.body,
        formatPdfLink(context),
      ],
    };
  },
  invoice_overdue: ({ rest }, context) => ({
    lead: context.text.body,
    facts: {
      ...buildInvoiceFacts(context),
      amount: context.sum(rest),
      ...buildBankFacts(context),
    },
    rest: [buildBankFacts(context) && context.say.transferNow, formatPdfLink(context)],
  }),
  account_overdue: (
    variables,
    { arrears, text, write, say: sentences, sum: formatMoney, on: formatDate, debtKinds },
  ) => {
    if (!arrears) return { lead: text.body, rest: [] };
    const { currency, debts, payee, iban, reference } = arrears;
    const overdue = { amount: arrears.total, currency };
    const { title, body } = write("account_overdue", { ...variables, overdue });
    const debtLines = debts.map(({ kind, number, text, dueOn, rest: amount }) => {
      const what = [number ?? debtKinds[kind], text].filter(Boolean).join(", ");
      return `* ${sentences.dueDebt({ what, date: formatDate(dueOn, "UTC"), sum: formatMoney({ amount, currency }) })}`;
    });
    const isCreditorReference = /^RF\d\d\w+$/.test(reference);
    return {
      subject: title,
      lead: `${body}\n\n${debtLines.join("\n")}`,
      facts: {
        amount: formatMoney(overdue),
        ...(iban && {
          payee,
          iban: groupByFour(iban),
          reference: isCreditorReference ? groupByFour(reference) : reference,
        }),
      },
      rest: [iban && sentences.transferNow],
    };
  },
  payment_succeeded: (_, context) => ({
    facts: { ...buildInvoiceFacts(context), invoice: context.invoice?.number },
  }),
  payment_failed: (_, context) => ({
    facts: { ...buildInvoiceFacts(context), invoice: context.invoice?.number },
    rest: [context.text.body, context.say.payAgain],
  }),
  payment_returned: (_, context) => ({
    facts: { ...buildInvoiceFacts(context), invoice: context.invoice?.number },
    rest: [context.text.body],
  }),
  resident_payment_returned: (_, context) => ({
    facts: { ...buildInvoiceFacts(context), invoice: context.invoice?.number },
    rest: [context.text.body],
  }),
  refund_issued: (_, context) => ({
    facts: { ...buildInvoiceFacts(context), invoice: context.invoice?.number },
    rest: [joinSentences(context.text.body, context.say.creditNoteFollows)],
  }),
  quote_requested: ({ text }, { say: sentences }) => ({
    rest: [formatQuote(text), sentences.makeOffer],
  }),
  quote_offered: (
    { work, until },
    { text, say: sentences, when: formatPeriod, at: formatTime, zone },
  ) => ({
    facts: { time: work && formatPeriod({ ...work, readerZone: zone }) },
    rest: [
      joinSentences(
        text.body,
        until && sentences.offerEnds({ time: formatTime(until, zone) }),
      ),
    ],
  }),
  quote_accepted: (
    { work, price, payBy },
    { text, say: sentences, when: formatPeriod, sum: formatMoney, at: formatTime, zone },
  ) => ({
    facts: {
      time: work && formatPeriod({ ...work, readerZone: zone }),
      price: price && formatMoney(price),
    },
    rest: [
      joinSentences(
        text.body,
        payBy && sentences.customerPaysBy({ time: formatTime(payBy, zone) }),
      ),
    ],
  }),
  job_booked: (
    { price, onAccount, ...work },
    { say: sentences, when: formatPeriod, sum: formatMoney },
  ) => ({
    facts: { time: formatPeriod(work), price: price && formatMoney(price) },
    rest: [onAccount ? sentences.jobOnAccount : sentences.jobIsPaid],
  }),
  job_moved: (work, { when: formatPeriod }) => ({
    facts: { time: formatPeriod(work) },
    rest: [],
  }),
  job_status_changed: ({ reason, refund, acceptBy, ...work }, context) => ({
    facts: { time: context.when(work), reason },
    rest: [
      acceptBy && context.say.acceptBy({ time: context.at(acceptBy, context.zone) }),
      describeRefund(refund, context),
    ],
  }),
};
