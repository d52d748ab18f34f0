/** All templates with their topics, channels and variables. */

import { typedKeys } from "#backbone/basics";
import type { Money } from "#shared/money";
import { CHANNELS, type ExternalChannel } from "../channels/schemas.ts";
import type { Topic } from "../topics.ts";
import { DANGER_TEMPLATES, type DangerVariables } from "./danger.ts";
import type { TimeSpan } from "./format.ts";
import type { MailTexts } from "./mail/words.ts";
import { MARKET_TEMPLATES, type MarketVariables } from "./market/market.ts";
import type { TemplateDef, TemplateText } from "./template.ts";
import { type TicketName, VISIT_TEMPLATES, type VisitVariables } from "./visits.ts";

export type { TemplateText } from "./template.ts";

/** The new status of a post, comment or message. `isDecided` is false if it was hidden automatically. */
export type ContentStatus = { to: string; isDecided: boolean; note: string | null };

/**
 * The variables of each template. A person's `name` is null if they have deleted their account. Notifications that
 * earlier releases stored may lack some variables.
 */
export interface TemplateVariables
  extends MarketVariables,
    VisitVariables,
    DangerVariables {
  welcome: { displayName: string };
  verify_email: MailedToken;
  reset_password: MailedToken;
  choose_password: MailedToken;
  email_change_old: {
    displayName: string;
    email: string;
    /**
     * The confirmation link. It is null if the old address need not confirm any more, for example because an
     * administrator has confirmed the change for a user who can't access that address.
     */
    link: string | null;
    expiresAt: string;
    timeZone: string;
  };
  email_change_new: Omit<MailedToken, "token">;
  second_factor_changed: { change: string };
  account_changed: {
    change: string;
    /** True if the change has ended at least one push subscription. */
    isPushOff: boolean;
    /** If set, the e-mail goes to this address, which an administrator has replaced. */
    formerEmail?: string;
    link: string;
    /** Whether other ways into the account remain after a reset. The following variables name them. */
    remaining?: "some" | "none" | "unknown";
    passkeys?: string;
    keys?: string;
    webhooks?: string;
    feeds?: number;
  };
  /** `before` and `after` are the last four characters of the IBANs. `building` is null for a provider's own account. */
  iban_changed: {
    building: string | null;
    before: string | null;
    after: string | null;
    /** Who has changed a building's IBAN. It is null or absent if that is unknown. */
    name?: string | null;
    /** True if a building's IBAN was changed with the reader's own login. */
    isByReader?: boolean;
  };
  /** `host` is the host name in the webhook's URL. */
  webhook_disabled: { host: string; reason: string };
  already_registered: { displayName: string };
  account_deleted: { isByReader: boolean };
  invitation: {
    building: string;
    unit: string;
    link: string;
    expiresAt: string;
    timeZone: string;
  };
  staff_invitation: {
    building: string;
    role: string;
    link: string;
    expiresAt: string;
    timeZone: string;
  };
  address_dead: { channel: ExternalChannel; address: string };
  building_assigned: { building: string };
  deputy_named: {
    name: string | null;
    buildings: string;
    from: string;
    to: string;
    timeZone: string;
  };
  deputy_ended: { name: string | null; buildings: string };
  claim_to_decide: { name?: string | null; unit?: string | null };
  household_to_decide: { building: string; unit: string };
  /** `status` says what an upgrade has found: `term_ended`, `term_doubtful` or `bookings_cancelled`. */
  access_checked: { building: string; name: string | null; status: string };
  invitations_lapsed: { building: string; units: string | null };
  partner_to_decide: { name: string | null; unit: string };
  partner_decided: { status: string; name?: string | null };
  residency_offered: { unit: string; building: string };
  residency_planned: { building: string; from: string };
  resident_verified: { building?: string | null; unit?: string | null };
  resident_unverified: {
    reason: string;
    unit?: string | null;
    /** The reason that the manager gave, in their own words. */
    explanation?: string | null;
    /** True if the person still lives in another unit of the building. */
    stays?: boolean;
  };
  ticket_created: { number: number; title: string };
  ticket_reported: {
    number: number;
    title: string;
    priority: string;
    name: string | null;
  };
  ticket_assigned: TicketName;
  ticket_unassigned: TicketName & {
    reason: string;
    visitAt?: string | null;
    timeZone?: string;
  };
  ticket_overdue: TicketName & { clock: string; dueAt: string; timeZone: string };
  /** `photo` is set if the reply consists only of photos. */
  ticket_commented: TicketName & {
    name: string | null;
    commentId?: string;
    photo?: boolean;
  };
  ticket_status_changed: TicketName & {
    to: string;
    reason: string | null;
    resolution: string | null;
    /** Set if a duplicate is back on the desk, because the main ticket with this number was withdrawn. */
    mainNumber?: number | null;
    visitAt?: string | null;
    timeZone?: string;
  };
  ticket_merged: TicketName & { into: number };
  ticket_duplicate_added: TicketName & { into: number };
  incident_resolved: { title: string; text: string };
  emergency: { building: string | null; title: string; text: string };
  announcement: {
    building: string | null;
    title: string;
    text: string;
    expiresAt?: string;
  };
  /** `text` is the description that the manager gave the document. */
  document_published: {
    building: string | null;
    title: string;
    text: string | null;
    isNew: boolean;
  };
  post_created: { title: string; text: string };
  post_status_changed: ContentStatus & { title: string };
  comment_created: { name: string | null; title: string; text: string };
  comment_status_changed: ContentStatus;
  mention_created: { name: string | null; title: string };
  message_sent: { name: string | null; text: string };
  message_status_changed: ContentStatus;
  silenced: { until: string; reason: string; timeZone: string };
  moderation_case_created: { contentType: string; source: string };
  booking_created: Slot & { status: string; price?: Money; payBy?: string };
  booking_to_approve: Slot;
  booking_series_created: Slot & { status: string; count: number; lastAt: string };
  booking_offered: Slot & { until: string };
  booking_status_changed: Slot & {
    status: string;
    reason: string | null;
    refund?: Money;
    /** Whether the resource has been closed for the booking's time. The status has then not changed. */
    isClosed?: boolean;
    /** Whether the resource is open again at the booking's time. The status has not changed either. */
    isReopened?: boolean;
  };
  booking_moved: Slot;
  invoice_issued: {
    number: string;
    total: Money;
    status: "paid" | "due" | "credit_note" | "credit";
    /** The due date, or null if there is nothing to pay. */
    dueAt: string | null;
    timeZone: string;
    paidFor?: PaidFor;
  };
  invoice_overdue: {
    number: string;
    rest: Money;
    /** The fee that is charged for this reminder, or null if there is none. */
    fee: Money | null;
    /** The reminder's number. It is set only if there is a fee, because the fee's invoice names that number. */
    level?: number;
    dueAt: string;
    timeZone: string;
  };
  account_overdue: {
    accountId: string;
    overdue: Money;
    fee: Money | null;
    level?: number;
  };
  fees_charged: {
    plan: string;
    period: string;
    invoices: number;
    total: Money;
    isIssued: boolean;
    /** The number of units that have days for which no payer is known. */
    open: number;
  };
  login_deleted: { unit: string; withoutFees?: boolean };
  fees_outdated: { invoices: number };
  fees_blocked: { plan: string; period: string; code: string };
  booking_cancelled: Slot & { reason: string | null; refund: Money | null };
  payment_succeeded: { paid: Money; paidFor?: PaidFor };
  payment_failed: { asked: Money; reason: string; paidFor?: PaidFor };
  refund_issued: { refund: Money; isByBank?: boolean; paidFor?: PaidFor };
  refund_failed: { refund: Money; paidFor?: PaidFor };
  resident_refund_failed: { refund: Money; paidFor?: PaidFor };
  payment_disputed: { disputed: Money; status: string; isInquiry?: boolean };
  payment_returned: { returned: Money; isBounce: boolean; paidFor?: PaidFor };
  resident_payment_returned: { returned: Money; isBounce: boolean; paidFor?: PaidFor };
  payment_reinstated: { paid: Money; paidFor?: PaidFor };
}
/** The variables of an e-mail with a token. It has no name to greet, because a stranger may have chosen that name. */
interface MailedToken {
  link: string;
  token: string;
  expiresAt: string;
  timeZone: string;
}
/** The booking, quote or invoice that a payment is for. */
interface PaidFor {
  type: string;
  id: string;
}
/** The period of a booking, and the name of the booked resource. */
export interface Slot extends TimeSpan {
  resource: string;
}
export type Template = keyof TemplateVariables;

export const TEMPLATES: Readonly<Record<Template, TemplateDef>> = {
  ...VISIT_TEMPLATES,
  ...MARKET_TEMPLATES,
  ...DANGER_TEMPLATES,
  welcome: { topic: "account", channels: ["in_app"] },
  verify_email: { topic: "account", channels: ["email"], includesGreeting: true },
  reset_password: { topic: "account", channels: ["email"], includesGreeting: true },
  choose_password: { topic: "account", channels: ["email"], includesGreeting: true },
  account_changed: { topic: "account", channels: ["email"], includesGreeting: true },
  iban_changed: { topic: "account", channels: ["email"] },
  household_to_decide: { topic: "account", channels: ["email"] },
  access_checked: { topic: "account", channels: ["email"] },
  email_change_old: { topic: "account", channels: ["email"], includesGreeting: true },
  email_change_new: { topic: "account", channels: ["email"], includesGreeting: true },
  second_factor_changed: { topic: "account", channels: ["in_app", "email"] },
  webhook_disabled: { topic: "account", channels: ["in_app", "email"] },
  already_registered: { topic: "account", channels: ["email"], includesGreeting: true },
  account_deleted: { topic: "account", channels: ["email"], includesGreeting: true },
  invitation: { topic: "account", channels: ["email"], includesGreeting: true },
  staff_invitation: { topic: "account", channels: ["email"], includesGreeting: true },
  address_dead: { topic: "account", channels: ["in_app"] },
  building_assigned: { topic: "residency", channels: CHANNELS },
  deputy_named: { topic: "residency", channels: CHANNELS },
  deputy_ended: { topic: "residency", channels: CHANNELS },
  claim_to_decide: { topic: "residency", channels: CHANNELS },
  invitations_lapsed: { topic: "residency", channels: CHANNELS },
  partner_to_decide: { topic: "residency", channels: CHANNELS },
  partner_decided: { topic: "residency", channels: CHANNELS },
  residency_offered: { topic: "residency", channels: CHANNELS },
  residency_planned: { topic: "residency", channels: CHANNELS },
  resident_verified: { topic: "residency", channels: CHANNELS },
  resident_unverified: { topic: "residency", channels: CHANNELS },
  ticket_created: { topic: "tickets", channels: CHANNELS },
  ticket_reported: { topic: "tickets", channels: CHANNELS },
  ticket_assigned: { topic: "tickets", channels: CHANNELS },
  ticket_unassigned: { topic: "tickets", channels: CHANNELS },
  ticket_overdue: { topic: "tickets", channels: CHANNELS },
  ticket_commented: { topic: "tickets", channels: CHANNELS },
  ticket_status_changed: { topic: "tickets", channels: CHANNELS },
  ticket_merged: { topic: "tickets", channels: CHANNELS },
  ticket_duplicate_added: { topic: "tickets", channels: CHANNELS },
  incident_resolved: { topic: "announcements", channels: CHANNELS },
  emergency: { topic: "emergencies", channels: CHANNELS },
  announcement: { topic: "announcements", channels: CHANNELS },
  document_published: { topic: "announcements", channels: CHANNELS },
  post_created: { topic: "posts", channels: CHANNELS },
  post_status_changed: { topic: "moderation", channels: CHANNELS },
  comment_created: { topic: "comments", channels: CHANNELS },
  comment_status_changed: { topic: "moderation", channels: CHANNELS },
  mention_created: { topic: "mentions", channels: CHANNELS },
  message_sent: { topic: "messages", channels: CHANNELS },
  message_status_changed: { topic: "moderation", channels: CHANNELS },
  silenced: { topic: "moderation", channels: CHANNELS },
  moderation_case_created: { topic: "moderation", channels: CHANNELS },
  booking_created: { topic: "bookings", channels: CHANNELS },
  booking_to_approve: { topic: "bookings", channels: CHANNELS },
  booking_series_created: { topic: "bookings", channels: CHANNELS },
  booking_offered: { topic: "bookings", channels: CHANNELS },
  booking_status_changed: { topic: "bookings", channels: CHANNELS },
  booking_moved: { topic: "bookings", channels: CHANNELS },
  invoice_issued: { topic: "payments", channels: CHANNELS },
  invoice_overdue: { topic: "payments", channels: CHANNELS },
  account_overdue: { topic: "payments", channels: CHANNELS },
  fees_charged: { topic: "payments", channels: CHANNELS },
  login_deleted: { topic: "payments", channels: CHANNELS },
  fees_outdated: { topic: "payments", channels: CHANNELS },
  fees_blocked: { topic: "payments", channels: CHANNELS },
  booking_cancelled: { topic: "bookings", channels: CHANNELS },
  payment_succeeded: { topic: "payments", channels: CHANNELS },
  payment_failed: { topic: "payments", channels: CHANNELS },
  refund_issued: { topic: "payments", channels: CHANNELS },
  refund_failed: { topic: "payments", channels: CHANNELS },
  resident_refund_failed: { topic: "payments", channels: CHANNELS },
  payment_disputed: { topic: "payments", channels: CHANNELS },
  payment_returned: { topic: "payments", channels: CHANNELS },
  resident_payment_returned: { topic: "payments", channels: CHANNELS },
  payment_reinstated: { topic: "payments", channels: CHANNELS },
};

export const isEmergency = (template: Template): boolean =>
  TEMPLATES[template].topic === "emergencies";
export const TEMPLATE_NAMES = typedKeys(TEMPLATES);
/** The templates of notifications that stay unread when their subject is read, so that nobody overlooks them. */
export const ALERT_TEMPLATES: readonly Template[] = TEMPLATE_NAMES.filter(
  (name) =>
    name === "danger_alert" ||
    (TEMPLATES[name].topic === "account" && name !== "welcome"),
);

export interface Catalogue {
  readonly write: <T extends Template>(
    template: T,
    variables: TemplateVariables[T],
  ) => TemplateText;
  readonly mail: MailTexts;
  /** The sentence that precedes the link to the app in an e-mail. */
  readonly open: string;
  /** Returns the line at the end of an e-mail that contains the unsubscribe link. */
  readonly unsubscribe: (url: string) => string;
  readonly digest: (count: number) => { title: string; intro: string };
  /** The texts of the page that the unsubscribe link opens. */
  readonly page: {
    readonly topics: Readonly<Record<Topic, string>>;
    readonly question: (topic: string) => string;
    readonly button: string;
    readonly confirmation: (topic: string) => string;
  };
}
