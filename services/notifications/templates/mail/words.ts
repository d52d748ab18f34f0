/** What a language needs for e-mails, in addition to the short texts of the templates. */
import type { Money } from "#shared/money";

export type Label =
  | "building"
  | "ticket"
  | "place"
  | "priority"
  | "solveBy"
  | "deferredUntil"
  | "time"
  | "price"
  | "amount"
  | "purpose"
  | "period"
  | "invoice"
  | "payee"
  | "iban"
  | "reference"
  | "reason";

export interface MailWords {
  /** @param name empty: unknown */
  readonly greeting: (name: string) => string;
  readonly labels: Readonly<Record<Label, string>>;
  readonly priority: (priority: string) => string;
  readonly when: (span: {
    startsAt: string;
    endsAt: string;
    timeZone: string;
    readerZone?: string;
  }) => string;
  readonly at: (time: string, timeZone: string) => string;
  readonly on: (time: string, timeZone: string) => string;
  readonly sum: (money: Money) => string;
  /** Sentences. Their parameters are formatted already. */
  readonly say: {
    readonly thanksForReport: string;
    readonly reported: (name: string | null) => string;
    readonly assignIt: string;
    readonly answerReporter: string;
    readonly commented: (name: string | null) => string;
    readonly answerInTicket: string;
    readonly reopenBy: (time: string) => string;
    readonly catchUp: string;
    readonly payBooking: (sum: string, time: string) => string;
    readonly awaitApproval: string;
    readonly cancelIfAway: string;
    readonly bookAgain: string;
    readonly approveBefore: (time: string) => string;
    readonly refund: (sum: string) => string;
    readonly creditNoteFollows: string;
    readonly invoiceIsPaid: string;
    readonly invoiceIsDue: string;
    readonly transfer: (date: string) => string;
    readonly partlySettled: (sum: string) => string;
    readonly transferNow: string;
    readonly jobInvoiced: string;
    readonly jobCancelledWithFee: string;
    readonly pdf: string;
    readonly payAgain: string;
    readonly makeOffer: string;
    readonly offerEnds: (time: string) => string;
    readonly customerPaysBy: (time: string) => string;
    readonly jobIsPaid: string;
    readonly jobOnAccount: string;
    readonly acceptBy: (time: string) => string;
    readonly decideCase: string;
  };
}
