/** Whether somebody may read what a notification is about. The service that owns the subject decides. */
import type { Call } from "#backbone";
import { type Actor, isManagerOf } from "#shared/actor";
import { isAppError } from "#shared/domain/app-error-regenerator";
import type { NotificationDoc } from "../model.ts";
import type { Template } from "../templates/templates.ts";

/** The action that reads each type of subject. */
const READS = {
  booking: "booking.get",
  document: "residency.getDocument",
  incident: "tickets.getIncident",
  job: "marketplace.getJob",
  payment: "billing.getPayment",
  post: "community.getPost",
  quote: "marketplace.getQuote",
  residency: "residency.getResidency",
  ticket: "tickets.get",
} as const;

/** These are for managers, although others may read their subject too. */
const FOR_MANAGERS: readonly Template[] = [
  "fees_blocked",
  "fees_charged",
  "fees_outdated",
  "listing_to_review",
  "moderation_case_created",
  "provider_to_review",
  "review_to_check",
];

/** @param call makes its calls as `actor` @returns a check that asks once for each subject */
export function createAccessCheck(
  actor: Actor,
  call: Call,
): (doc: NotificationDoc) => Promise<boolean> {
  const known = new Map<string, boolean>();
  return async ({ template, subject }) => {
    if (FOR_MANAGERS.includes(template))
      return subject?.type === "building"
        ? isManagerOf(actor, subject.id)
        : actor.roles.some(({ role }) => role === "manager" || role === "admin");
    if (!subject || !Object.hasOwn(READS, subject.type)) return true;
    const { type, id } = subject;
    const mayRead =
      known.get(id) ?? (await isAllowed(call(READS[type as keyof typeof READS], { id })));
    known.set(id, mayRead);
    return mayRead;
  };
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
