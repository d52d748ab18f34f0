/**
 * Finds notifications that are no longer needed when they are due: the person may no longer read their subject, the text
 * was hidden, or the offered flat is theirs already.
 */

import type { JobTools } from "#backbone";
import type { DbOrTx } from "#shared/mongo/collection";
import { belonging } from "../directory/directory.ts";
import type { PersonDoc } from "../directory/people.ts";
import type { NotificationDoc } from "../model.ts";
import { isEmergency } from "../templates/templates.ts";
import { hasClaimed } from "./flat-offers.ts";
import { hiddenOf } from "./hidden-content.ts";
import { createAccessCheck } from "./subject-access.ts";

export async function obsoleteOf(
  tools: JobTools<"notifications">,
  person: PersonDoc | null,
  docs: readonly NotificationDoc[],
  now: Date,
): Promise<Set<NotificationDoc>> {
  const reader: DbOrTx = tools.store.db;
  const obsolete = await hiddenOf(reader, docs);
  for (const doc of docs) if (hasLapsed(doc, now)) obsolete.add(doc);
  const ofHouses = docs.filter(({ buildingId }) => buildingId !== undefined);
  const belongs = await belonging(
    reader,
    ofHouses.map(({ userId }) => userId),
    ofHouses.map(({ buildingId }) => buildingId as string),
  );
  for (const doc of ofHouses)
    if (!belongs(doc.userId, doc.buildingId as string, isEmergency(doc.template)))
      obsolete.add(doc);
  for (const doc of docs)
    if (
      doc.template === "residency_offered" &&
      (doc.blank || (await hasClaimed(reader, doc.userId, doc.subject?.id ?? "")))
    )
      obsolete.add(doc);
  const left = person?.hasLostRights ? docs.filter((doc) => !obsolete.has(doc)) : [];
  return new Set([...obsolete, ...(await findUnreadable(tools, left))]);
}

async function findUnreadable(
  tools: JobTools<"notifications">,
  docs: readonly NotificationDoc[],
): Promise<NotificationDoc[]> {
  const mayRead = createAccessCheck(tools);
  // An emergency goes out if no answer comes. One to the whole building has been checked by the directory.
  const isAllowed = (doc: NotificationDoc): boolean | Promise<boolean> =>
    isEmergency(doc.template)
      ? doc.buildingId !== undefined || mayRead(doc).catch(() => true)
      : mayRead(doc);
  const unreadable: NotificationDoc[] = [];
  for (const doc of docs) if (!(await isAllowed(doc))) unreadable.push(doc);
  return unreadable;
}

/** A message may have waited through quiet hours or an outage. */
function hasLapsed(
  { template, subject, variables = {} }: NotificationDoc,
  now: Date,
): boolean {
  const { expiresAt, until } = variables as { expiresAt?: string; until?: string };
  const end =
    subject?.type === "post" ? expiresAt : template === "booking_offered" && until;
  return !!end && new Date(end) <= now;
}
