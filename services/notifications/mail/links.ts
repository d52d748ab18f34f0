/** The targets of links in e-mails. */
import type { Subject } from "../model.ts";

const PATHS: Readonly<Record<string, string>> = {
  ticket: "tickets",
  post: "posts",
  document: "documents",
  booking: "bookings",
  provider: "providers",
  quote: "quotes",
  job: "jobs",
  booking_series: "booking-series",
  waiting: "waiting",
  invoice: "invoices",
  payment: "payments",
  conversation: "conversations",
  building: "buildings",
  residency: "residencies",
};

export interface Links {
  /** Prefixes of all our links. */
  bases: readonly string[];
  verifyEmail(token: string): string;
  resetPassword(token: string): string;
  /** Confirms a change of the address. */
  confirmEmail(token: string): string;
  /** Accepts an invitation. */
  join(token: string): string;
  /** Downloads the PDF from this server. */
  invoice(token: string): string;
  /** undefined: it has no page. */
  subject(subject: Subject | null | undefined): string | undefined;
  /** The app's first page, for whatever has no page of its own. */
  app: string;
}

/** @param base address of the app @param home address of this server */
export function linksOf(base: string, home: string): Links {
  const withToken = (path: string, token: string): string =>
    `${base}/${path}#token=${encodeURIComponent(token)}`;
  return {
    bases: [`${base}/`, `${home}/`],
    app: `${base}/`,
    verifyEmail: (token) => withToken("verify-email", token),
    resetPassword: (token) => withToken("reset-password", token),
    confirmEmail: (token) => withToken("confirm-email", token),
    join: (token) => withToken("join", token),
    invoice: (token) =>
      `${home}/api/v1/invoices/document?token=${encodeURIComponent(token)}`,
    subject: (subject) => {
      if (subject?.type === "payer_account") return `${base}/invoices`;
      const path = subject ? PATHS[subject.type] : undefined;
      return subject && path ? `${base}/${path}/${subject.id}` : undefined;
    },
  };
}
