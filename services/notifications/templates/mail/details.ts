/** What an e-mail says beyond its stored variables. It is looked up at sending, and each part may be missing. */
import type { ResultOf } from "#shared/contract";

export interface Details {
  house?: { name: string; address?: string | undefined; timeZone: string };
  ticket?: {
    title: string;
    /** The flat or common area. Empty: unknown. */
    place: string;
    priority: string;
    solveBy: string;
    deferUntil: string | null;
    closesAt: string | null;
    /** The description or the comment. */
    quote?: string;
  };
  invoice?: {
    number: string | null;
    purpose: string;
    period: { from: string; to: string } | null;
    payee: string;
    iban: string | null;
    reference: string | null;
    /** What is left to pay, in minor units. */
    rest?: number;
    /** Of the PDF. */
    link: string;
  };
  /** What a reminder of a whole account lists. null: all is paid by now. */
  arrears?: ResultOf<"billing.reminderNotice">["notice"];
  /** The booking that an invoice or payment is for. */
  booking?: { resourceName: string; from: string; to: string; status?: string };
  /** The job that an invoice is for. */
  job?: { isCancelled: boolean };
}
