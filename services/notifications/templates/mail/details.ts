/**
 * The details that an e-mail gives in addition to its stored variables. They are loaded at sending, and each part may
 * be missing.
 */
import type { ResultOf } from "#shared/contract";

export interface MailDetails {
  building?: { name: string; address?: string | undefined; timeZone: string };
  ticket?: {
    title: string;
    /** The flat or common area that the ticket is about. It is empty if unknown. */
    place: string;
    priority: string;
    solveBy: string;
    deferUntil: string | null;
    closesAt: string | null;
    /** The text that the e-mail quotes: the ticket's description or the new comment. */
    quote?: string;
  };
  invoice?: {
    number: string | null;
    purpose: string;
    period: { from: string; to: string } | null;
    payee: string;
    iban: string | null;
    reference: string | null;
    /** The amount that is still to be paid, in minor units such as cents. */
    rest?: number;
    /** The link to the invoice's PDF. */
    link: string;
  };
  /**
   * The payer's overdue debts, for a reminder e-mail that lists them all. It is null if everything has been paid
   * meanwhile.
   */
  arrears?: ResultOf<"billing.reminderNotice">["notice"];
  /** The booking that an invoice or payment is for. */
  booking?: { resourceName: string; from: string; to: string; status?: string };
  /** The marketplace job that an invoice is for. */
  job?: { isCancelled: boolean };
}
