/**
 * Finds the notifications that should not be sent any more when they are due. For example, the recipient may no longer
 * read the subject, the text was hidden, or the recipient has already joined the flat that is offered.
 */

import type { JobTools } from "#backbone";
import type { DbOrTx } from "#shared/mongo/collection";
import { loadMembershipCheck } from "../directory/directory.ts";
import type { PersonDoc } from "../directory/people.ts";
import type { NotificationDoc } from "../model.ts";
import { isEmergency } from "../templates/templates.ts";
import { hasResidency } from "./flat-offers.ts";
import { findAboutHiddenContent } from "./hidden-content.ts";
import { createAccessCheck } from "./subject-access.ts";

export async function findObsolete(
  tools: JobTools<"notifications">,
  person: PersonDoc | null,
  docs: readonly NotificationDoc[],
  now: Date,
): Promise<Set<NotificationDoc>> {
  const reader: DbOrTx = tools.store.db;
  const obsoleteDocs = await findAboutHiddenContent(reader, docs);
  for (const doc of docs) if (hasExpired(doc, now)) obsoleteDocs.add(doc);
  const broadcasts = docs.filter(({ buildingId }) => buildingId !== undefined);
  const isMember = await loadMembershipCheck(
    reader,
    broadcasts.map(({ userId }) => userId),
    broadcasts.map(({ buildingId }) => buildingId as string),
  );
  for (const doc of broadcasts)
    if (!isMember(doc.userId, doc.buildingId as string, isEmergency(doc.template)))
      obsoleteDocs.add(doc);
  for (const doc of docs)
    if (
      doc.template === "residency_offered" &&
      (doc.blank || (await hasResidency(reader, doc.userId, doc.subject?.id ?? "")))
    )
      obsoleteDocs.add(doc);
  const docsToCheck = person?.hasLostRights
    ? docs.filter((doc) => !obsoleteDocs.has(doc))
    : [];
  return new Set([...obsoleteDocs, ...(await findUnreadable(tools, docsToCheck))]);
}

async function findUnreadable(
  tools: JobTools<"notifications">,
  docs: readonly NotificationDoc[],
): Promise<NotificationDoc[]> {
  const mayRead = createAccessCheck(tools);
  // An emergency is sent even if the access check fails with an error. An emergency broadcast to a building needs no
  // check, because the caller has already verified that the recipient belongs to the building.
  const isAllowed = (doc: NotificationDoc): boolean | Promise<boolean> =>
    isEmergency(doc.template)
      ? doc.buildingId !== undefined || mayRead(doc).catch(() => true)
      : mayRead(doc);
  const unreadableDocs: NotificationDoc[] = [];
  for (const doc of docs) if (!(await isAllowed(doc))) unreadableDocs.push(doc);
  return unreadableDocs;
}

/**
 * Returns true if the post or the offered booking has expired while the message waited, for example during quiet hours
 * or an outage.
 */
function hasExpired(
  { template, subject, variables = {} }: NotificationDoc,
  now: Date,
): boolean {
  const { expiresAt, until } = variables as { expiresAt?: string; until?: string };
  const end =
    subject?.type === "post" ? expiresAt : template === "booking_offered" && until;
  return !!end && new Date(end) <= now;
}
