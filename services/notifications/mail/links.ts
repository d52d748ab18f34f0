/** Builds the URLs that e-mails link to. */
import type { NotificationSubject } from "../model.ts";

const PATH_BY_SUBJECT_TYPE: Readonly<Record<string, string>> = {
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
  /** Every URL that this object returns starts with one of these prefixes. */
  prefixes: readonly string[];
  verifyEmail(token: string): string;
  resetPassword(token: string): string;
  /** Returns the link that confirms a change of the e-mail address. */
  confirmEmail(token: string): string;
  /** Returns the link that accepts an invitation. */
  join(token: string): string;
  /** Returns the link that downloads an invoice's PDF from this server. */
  invoice(token: string): string;
  /**
   * Returns the link to the app's page for a notification's subject, such as a ticket. Returns undefined if there is no
   * subject, or if `PATH_BY_SUBJECT_TYPE` does not list its type.
   */
  subject(subject: NotificationSubject | null | undefined): string | undefined;
  /** The app's start page. An e-mail links to it if its subject has no page of its own. */
  app: string;
  /** The page that lists an account's sessions, passkeys, keys, webhooks and calendar feeds. */
  security: string;
}

/**
 * Creates the link builders.
 * @param appUrl the URL of the app that users open
 * @param serverUrl the public URL of this server
 */
export function createLinks(appUrl: string, serverUrl: string): Links {
  const withToken = (path: string, token: string): string =>
    `${appUrl}/${path}#token=${encodeURIComponent(token)}`;
  return {
    prefixes: [`${appUrl}/`, `${serverUrl}/`],
    app: `${appUrl}/`,
    security: `${appUrl}/settings/security`,
    verifyEmail: (token) => withToken("verify-email", token),
    resetPassword: (token) => withToken("reset-password", token),
    confirmEmail: (token) => withToken("confirm-email", token),
    join: (token) => withToken("join", token),
    invoice: (token) =>
      `${serverUrl}/api/v1/invoices/document?token=${encodeURIComponent(token)}`,
    subject: (subject) => {
      if (subject?.type === "payer_account") return `${appUrl}/invoices`;
      const path = subject ? PATH_BY_SUBJECT_TYPE[subject.type] : undefined;
      return subject && path ? `${appUrl}/${path}/${subject.id}` : undefined;
    },
  };
}
