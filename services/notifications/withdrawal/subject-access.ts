/** Checks whether a user may read the subject of a notification, by asking the service that owns the subject. */

import type { JobTools } from "#backbone";
import { listBuildings } from "#shared/access/rights";
import { type Actor, isAdmin, isManagerOf } from "#shared/actor";
import { isAppError } from "#shared/domain/app-error-regenerator";
import type { NotificationDoc, NotificationSubject } from "../model.ts";
import type { Template } from "../templates/templates.ts";

/**
 * For each type of object that a notification can be about (its subject), the action that reads the object. A user has
 * access if that action succeeds for them. Null means that the object is not read to check access.
 */
const READ_ACTIONS = {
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

/**
 * The types of object that a notification can be about. They are derived from `READ_ACTIONS`, so that a new type can't
 * be used without choosing its access check.
 */
export type SubjectType = keyof typeof READ_ACTIONS;

/**
 * The templates whose notifications are meant for managers. If the object that such a notification is about has no
 * action that reads it, the access check tests for the manager role instead.
 */
const MANAGER_TEMPLATES: readonly Template[] = [
  "access_checked",
  "fees_blocked",
  "fees_charged",
  "fees_outdated",
  "household_to_decide",
  "invitations_lapsed",
  "listing_to_review",
  "login_deleted",
  "moderation_case_created",
  "provider_to_review",
  "review_to_check",
];

type Tools = Pick<JobTools<"notifications">, "call" | "deps">;
type AccessQuery = Pick<NotificationDoc, "userId" | "template" | "subject">;

/**
 * Returns a function that tells whether a notification's recipient may read its subject. The function caches its
 * results, so it loads each user once, and asks once per user and subject.
 */
export function createAccessCheck(tools: Tools): (doc: AccessQuery) => Promise<boolean> {
  const actors = new Map<string, Actor | undefined>();
  const cachedResults = new Map<string, boolean>();
  return async ({ userId, template, subject }) => {
    const readAction = subject && READ_ACTIONS[subject.type as SubjectType];
    const isForManagers = MANAGER_TEMPLATES.includes(template);
    if (!subject || !(readAction || isForManagers)) return true;
    if (!actors.has(userId)) actors.set(userId, await loadActor(tools, userId));
    const actor = actors.get(userId);
    if (!actor) return false;
    if (!readAction) return isManagerFor(actor, subject);
    const { id } = subject;
    const key = `${userId}/${id}`;
    const mayRead =
      cachedResults.get(key) ??
      (await isAllowed(tools.deps.callAs(actor)(readAction, { id })));
    cachedResults.set(key, mayRead);
    return mayRead;
  };
}

const isManagerFor = (actor: Actor, { type, id }: NotificationSubject): boolean =>
  type === "building"
    ? isManagerOf(actor, id)
    : isAdmin(actor) || listBuildings(actor, "manage").length > 0;

async function loadActor({ call }: Tools, userId: string): Promise<Actor | undefined> {
  const { exists } = await call("iam.userExists", { userId });
  return exists ? call("iam.getActor", { userId }) : undefined;
}

async function isAllowed(request: Promise<unknown>): Promise<boolean> {
  try {
    await request;
    return true;
  } catch (error) {
    if (isAppError(error) && [403, 404].includes(error.status)) return false;
    throw error;
  }
}
