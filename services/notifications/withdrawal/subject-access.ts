/** Whether somebody may read what a notification is about. The service that owns the subject decides. */

import type { JobTools } from "#backbone";
import { listBuildings } from "#shared/access/rights";
import { type Actor, isAdmin, isManagerOf } from "#shared/actor";
import { isAppError } from "#shared/domain/app-error-regenerator";
import type { NotificationDoc, Subject } from "../model.ts";
import type { Template } from "../templates/templates.ts";

/** The action that reads each type of subject. null: the notification is about the reader, and tells nothing of others. */
const READS = {
  booking: "booking.get",
  booking_series: "booking.getSeries",
  building: null,
  conversation: "community.getConversation",
  document: "residency.getDocument",
  email_change: null,
  incident: "tickets.getIncident",
  invoice: "billing.getInvoice",
  job: "marketplace.getJob",
  moderation_case: null,
  payer_account: "billing.getPayerAccount",
  payment: "billing.getPayment",
  post: "community.getPost",
  provider: null,
  quote: "marketplace.getQuote",
  residency: "residency.getResidency",
  ticket: "tickets.get",
  unit: null,
  waiting: null,
  webhook_endpoint: null,
} as const;

/** A new type of subject compiles once `READS` says who may read it. */
export type SubjectType = keyof typeof READS;

/** These are for managers, although others may read their subject too. */
const FOR_MANAGERS: readonly Template[] = [
  "fees_blocked",
  "fees_charged",
  "fees_outdated",
  "listing_to_review",
  "login_deleted",
  "moderation_case_created",
  "provider_to_review",
  "review_to_check",
];

type Tools = Pick<JobTools<"notifications">, "call" | "deps">;
type About = Pick<NotificationDoc, "userId" | "template" | "subject">;

/** @returns a check that asks once for each person, and once for each of their subjects */
export function createAccessCheck(tools: Tools): (doc: About) => Promise<boolean> {
  const actors = new Map<string, Actor | undefined>();
  const known = new Map<string, boolean>();
  return async ({ userId, template, subject }) => {
    const read = subject && READS[subject.type as SubjectType];
    const isForManagers = FOR_MANAGERS.includes(template);
    if (!subject || !(read || isForManagers)) return true;
    if (!actors.has(userId)) actors.set(userId, await loadActor(tools, userId));
    const actor = actors.get(userId);
    if (!actor) return false;
    if (!read) return manages(actor, subject);
    const { id } = subject;
    const key = `${userId}/${id}`;
    const mayRead =
      known.get(key) ?? (await isAllowed(tools.deps.callAs(actor)(read, { id })));
    known.set(key, mayRead);
    return mayRead;
  };
}

const manages = (actor: Actor, { type, id }: Subject): boolean =>
  type === "building"
    ? isManagerOf(actor, id)
    : isAdmin(actor) || listBuildings(actor, "manage").length > 0;

async function loadActor({ call }: Tools, userId: string): Promise<Actor | undefined> {
  const { exists } = await call("iam.userExists", { userId });
  return exists ? call("iam.getActor", { userId }) : undefined;
}

async function isAllowed(read: Promise<unknown>): Promise<boolean> {
  try {
    await read;
    return true;
  } catch (error) {
    if (isAppError(error) && [403, 404].includes(error.status)) return false;
    throw error;
  }
}
