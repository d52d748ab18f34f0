/** What each e-mail says in place of the short text, in any language. Templates without an entry use title and body. */
import type { Money } from "#shared/money";
import type { Catalogue, Slot, Template, TemplateVariables, Text } from "../templates.ts";
import type { Details } from "./details.ts";
import type { Label, MailWords } from "./words.ts";

type Maybe = string | false | null | undefined;
export type Facts = Partial<Record<Label, Maybe>>;

export interface Parts {
  /** Default: the title. */
  subject?: string;
  /** What has happened. Default: the title. */
  lead?: string;
  facts?: Facts;
  /** The paragraphs after the facts: details, what to do, and by when. Default: the body. */
  rest?: Maybe[];
}

export interface Writing extends MailWords, Details {
  text: Text;
  write: Catalogue["write"];
  /** The reader's time zone, or else the building's. */
  zone: string;
}

const sentences = (...parts: Maybe[]): string => parts.filter(Boolean).join(" ");
const named = (name: string | null) => ({ name: name ?? "", hasName: Boolean(name) });
const inFours = (code: string): string => code.replace(/(.{4})(?=.)/g, "$1 ");
const quoted = (text: Maybe): Maybe => text && `> ${text.replaceAll("\n", "\n> ")}`;

const forStaff = ({ ticket, priority, at, zone }: Writing): Facts => ({
  priority: ticket && priority(ticket.priority),
  solveBy: ticket && at(ticket.solveBy, zone),
});

const refundOf = (refund: Money | null | undefined, { say, sum }: Writing): Maybe =>
  refund && sentences(say.refund({ sum: sum(refund) }), say.creditNoteFollows);

function afterBooking(status: string, { say }: Writing): Maybe {
  if (status === "confirmed") return say.cancelIfAway;
  if (status === "pending_approval") return say.awaitApproval;
  return ["rejected", "expired", "no_show"].includes(status) && say.bookAgain;
}

const invoiceFacts = ({ invoice, booking, on }: Writing): Facts => ({
  purpose: invoice?.purpose ?? booking?.resourceName,
  period:
    invoice?.period &&
    [...new Set([invoice.period.from, invoice.period.to])]
      .map((day) => on(day, "UTC"))
      .join(" – "),
});

/** @returns undefined if the seller has no bank account */
const bankFacts = ({ invoice }: Writing): Facts | undefined =>
  invoice?.iban
    ? {
        payee: invoice.payee,
        iban: inFours(invoice.iban),
        reference: invoice.reference ? inFours(invoice.reference) : invoice.number,
      }
    : undefined;

const pdfOf = ({ invoice, say }: Writing): Maybe =>
  invoice && `${say.pdf}\n${invoice.link}`;

/** The only e-mail after a payment, so it also says what became of the booking or job. */
function paidInvoice(
  { number, total }: TemplateVariables["invoice_issued"],
  w: Writing,
): Parts {
  const { booking, job, say } = w;
  const paid = { amount: w.sum(total), invoice: number };
  if (booking?.status !== "confirmed" && booking?.status !== "pending_approval") {
    const end = job && (job.isCancelled ? say.jobCancelledWithFee : say.jobInvoiced);
    return {
      lead: sentences(end, !job?.isCancelled && say.invoiceIsPaid),
      facts: { ...invoiceFacts(w), ...paid },
      rest: [pdfOf(w)],
    };
  }
  const { resourceName: resource, from: startsAt, to: endsAt, status } = booking;
  const timeZone = w.house?.timeZone ?? w.zone;
  const slot: Slot = { resource, startsAt, endsAt, timeZone, readerZone: w.zone };
  const { title } = w.write("booking_created", { ...slot, status });
  return {
    subject: `${title} (${w.labels.invoice} ${number})`,
    lead: `${title}. ${say.invoiceIsPaid}`,
    facts: { time: w.when(slot), ...paid },
    rest: [afterBooking(status, w), pdfOf(w)],
  };
}

export const PARTS: {
  readonly [T in Template]?: (variables: TemplateVariables[T], w: Writing) => Parts;
} = {
  ticket_created: ({ title }, { say, ticket }) => ({
    lead: say.thanksForReport,
    facts: { ticket: title },
    rest: [quoted(ticket?.quote)],
  }),
  ticket_reported: ({ name, title, priority }, w) => ({
    lead: w.say.reported(named(name)),
    facts: {
      ticket: title,
      ...forStaff(w),
      priority: w.priority(w.ticket?.priority ?? priority),
    },
    rest: [quoted(w.ticket?.quote), w.say.assignIt],
  }),
  danger_alert: (_, { text, ticket }) => ({ rest: [text.body, quoted(ticket?.quote)] }),
  ticket_assigned: (_, w) => ({
    facts: forStaff(w),
    rest: [quoted(w.ticket?.quote), w.say.answerReporter],
  }),
  ticket_unassigned: (_, w) => ({ facts: forStaff(w) }),
  ticket_overdue: (_, { text, say }) => ({ rest: [text.body, say.catchUp] }),
  ticket_commented: ({ name }, { say, ticket }) => ({
    lead: say.commented(named(name)),
    rest: [quoted(ticket?.quote), say.answerInTicket],
  }),
  ticket_status_changed: (
    { to, reason, resolution },
    { ticket, text, say, at, zone },
  ) => ({
    facts: {
      deferredUntil:
        to === "deferred" && ticket?.deferUntil && at(ticket.deferUntil, zone),
    },
    rest: [
      (reason || resolution) && text.body,
      to === "resolved" &&
        ticket?.closesAt &&
        say.reopenBy({ time: at(ticket.closesAt, zone) }),
    ],
  }),
  moderation_case_created: (_, { text, say }) => ({
    rest: [sentences(text.body, say.decideCase)],
  }),
  comment_created: ({ text }) => ({ rest: [quoted(text)] }),
  message_sent: ({ text }) => ({ rest: [quoted(text)] }),
  booking_created: ({ status, price, payBy, ...slot }, w) => ({
    facts: { time: w.when(slot), price: price && w.sum(price) },
    rest: [
      status === "pending_payment" && price && payBy
        ? w.say.payBooking({ sum: w.sum(price), time: w.at(payBy, w.zone) })
        : afterBooking(status, w),
    ],
  }),
  booking_to_approve: (slot, { when, say, at, zone }) => ({
    facts: { time: when(slot) },
    rest: [say.approveBefore({ time: at(slot.startsAt, zone) })],
  }),
  booking_series_created: ({ status }, w) => ({
    rest: [w.text.body, afterBooking(status, w)],
  }),
  booking_status_changed: ({ status, reason, refund, ...slot }, w) => ({
    facts: { time: w.when(slot), reason },
    rest: [refundOf(refund, w), afterBooking(status, w)],
  }),
  booking_moved: (_, { text, say }) => ({ rest: [text.body, say.cancelIfAway] }),
  booking_cancelled: ({ reason, refund, ...slot }, w) => ({
    facts: { time: w.when(slot), reason },
    rest: [refundOf(refund, w), w.say.bookAgain],
  }),
  invoice_issued: (variables, w) => {
    const { status, total, dueAt, timeZone } = variables;
    if (status === "paid") return paidInvoice(variables, w);
    if (status !== "due")
      return { lead: w.text.body, facts: invoiceFacts(w), rest: [pdfOf(w)] };
    const bank = bankFacts(w);
    const left = w.invoice?.rest ?? 0;
    const amount = left > 0 ? left : total.amount;
    const settled = { ...total, amount: total.amount - amount };
    return {
      lead: sentences(
        w.say.invoiceIsDue,
        settled.amount > 0 && w.say.partlySettled({ sum: w.sum(settled) }),
      ),
      facts: { ...invoiceFacts(w), amount: w.sum({ ...total, amount }), ...bank },
      rest: [
        bank && dueAt ? w.say.transfer({ date: w.on(dueAt, timeZone) }) : w.text.body,
        pdfOf(w),
      ],
    };
  },
  invoice_overdue: ({ rest }, w) => ({
    lead: w.text.body,
    facts: { ...invoiceFacts(w), amount: w.sum(rest), ...bankFacts(w) },
    rest: [bankFacts(w) && w.say.transferNow, pdfOf(w)],
  }),
  account_overdue: (variables, { arrears, text, write, say, sum, on, debtKinds }) => {
    if (!arrears) return { lead: text.body, rest: [] };
    const { currency, debts, payee, iban, reference } = arrears;
    const overdue = { amount: arrears.total, currency };
    const { title, body } = write("account_overdue", { ...variables, overdue });
    const list = debts.map(({ kind, number, text, dueOn, rest: amount }) => {
      const what = [number ?? debtKinds[kind], text].filter(Boolean).join(", ");
      return `* ${say.dueDebt({ what, date: on(dueOn, "UTC"), sum: sum({ amount, currency }) })}`;
    });
    const isCode = /^RF\d\d\w+$/.test(reference);
    return {
      subject: title,
      lead: `${body}\n\n${list.join("\n")}`,
      facts: {
        amount: sum(overdue),
        ...(iban && {
          payee,
          iban: inFours(iban),
          reference: isCode ? inFours(reference) : reference,
        }),
      },
      rest: [iban && say.transferNow],
    };
  },
  payment_succeeded: (_, w) => ({
    facts: { ...invoiceFacts(w), invoice: w.invoice?.number },
  }),
  payment_failed: (_, w) => ({
    facts: { ...invoiceFacts(w), invoice: w.invoice?.number },
    rest: [w.text.body, w.say.payAgain],
  }),
  payment_returned: (_, w) => ({
    facts: { ...invoiceFacts(w), invoice: w.invoice?.number },
    rest: [w.text.body],
  }),
  resident_payment_returned: (_, w) => ({
    facts: { ...invoiceFacts(w), invoice: w.invoice?.number },
    rest: [w.text.body],
  }),
  refund_issued: (_, w) => ({
    facts: { ...invoiceFacts(w), invoice: w.invoice?.number },
    rest: [sentences(w.text.body, w.say.creditNoteFollows)],
  }),
  quote_requested: ({ text }, { say }) => ({ rest: [quoted(text), say.makeOffer] }),
  quote_offered: ({ work, until }, { text, say, when, at, zone }) => ({
    facts: { time: work && when({ ...work, readerZone: zone }) },
    rest: [sentences(text.body, until && say.offerEnds({ time: at(until, zone) }))],
  }),
  quote_accepted: ({ work, price, payBy }, { text, say, when, sum, at, zone }) => ({
    facts: {
      time: work && when({ ...work, readerZone: zone }),
      price: price && sum(price),
    },
    rest: [sentences(text.body, payBy && say.customerPaysBy({ time: at(payBy, zone) }))],
  }),
  job_booked: ({ price, onAccount, ...work }, { say, when, sum }) => ({
    facts: { time: when(work), price: price && sum(price) },
    rest: [onAccount ? say.jobOnAccount : say.jobIsPaid],
  }),
  job_moved: (work, { when }) => ({ facts: { time: when(work) }, rest: [] }),
  job_status_changed: ({ reason, refund, acceptBy, ...work }, w) => ({
    facts: { time: w.when(work), reason },
    rest: [
      acceptBy && w.say.acceptBy({ time: w.at(acceptBy, w.zone) }),
      refundOf(refund, w),
    ],
  }),
};
