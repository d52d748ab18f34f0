import { date, moment, money, slot, word } from "../words.ts";
import type { MailWords } from "./words.ts";

const DAY = "d LLL yyyy";

export const en: MailWords = {
  greeting: (name) => (name ? `Hello ${name},` : "Hello,"),
  labels: {
    building: "Building",
    ticket: "Problem",
    place: "Where",
    priority: "Priority",
    solveBy: "To be solved by",
    deferredUntil: "Deferred until",
    time: "When",
    price: "Price",
    amount: "Amount",
    purpose: "For",
    period: "Period",
    invoice: "Invoice",
    payee: "Payee",
    iban: "IBAN",
    reference: "Reference",
    reason: "Reason",
  },
  priority: word({}),
  when: slot("en", DAY, "your time"),
  at: moment("en", DAY),
  on: date("en", DAY),
  sum: money("en"),
  say: {
    thanksForReport:
      "Thank you for your report. We will keep you informed of every step.",
    reported: (name) => `${name || "A resident"} has reported a problem.`,
    assignIt: "Please look at it and see that somebody takes it on.",
    answerReporter: "Please let the reporter know when you will take care of it.",
    commented: (name) => `${name ?? "Somebody"} has written a comment.`,
    answerInTicket:
      "Please answer in the ticket, so that everybody involved can read it.",
    reopenBy: (time) =>
      `If the problem is still there, reopen the ticket by ${time}. Otherwise it closes by itself.`,
    catchUp: "Please take care of it now, or tell the reporter why it takes longer.",
    payBooking: (sum, time) =>
      `Please pay ${sum} by ${time}. After that, others can book the time again.`,
    awaitApproval: "We will write to you as soon as the management has decided.",
    cancelIfAway: "If you can't come, please cancel, so that others can use the time.",
    bookAgain: "You are welcome to book another time.",
    approveBefore: (time) => `Please approve or reject it before ${time}.`,
    refund: (sum) =>
      `You get back ${sum}, the same way that you paid. Banks take a few days for it.`,
    creditNoteFollows: "If you had an invoice, you will find a credit note beside it.",
    invoiceIsPaid: "Thank you for your payment. The invoice is for your records.",
    invoiceIsDue: "Here is your new invoice.",
    transfer: (date) => `Please transfer the amount by ${date}, and quote the reference.`,
    partlySettled: (sum) =>
      `${sum} of it is already settled; the amount below is the rest.`,
    transferNow: "Please transfer the amount now, and quote the reference.",
    jobInvoiced: "The job is completed.",
    jobCancelledWithFee:
      "The job was cancelled. This invoice is for the part that is kept; anything more that you paid is refunded.",
    pdf: "Open the invoice as a PDF:",
    payAgain: "If the amount is still open, please try again or pay in another way.",
    makeOffer: "Please make an offer, or decline the request.",
    offerEnds: (time) => `The offer is valid until ${time}.`,
    customerPaysBy: (time) => `Your customer has until ${time} to pay.`,
    jobOnAccount:
      "The job is booked. The building pays the provider's invoice after the work.",
    jobIsPaid:
      "The job is paid and booked. If the time no longer suits you, propose another.",
    acceptBy: (time) => `Without an answer by ${time}, the work counts as accepted.`,
    decideCase: "Please read it, and decide whether it stays.",
  },
};
