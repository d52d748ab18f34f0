/**
 * Finds notifications that are no longer needed when they are due: the person has left the building, the text was
 * hidden, or the offered flat is theirs already.
 */

import { belonging, type Reader } from "../directory/directory.ts";
import type { NotificationDoc } from "../model.ts";
import { isEmergency } from "../templates/templates.ts";
import { hasClaimed } from "./flat-offers.ts";
import { hiddenOf } from "./hidden-content.ts";

export async function obsoleteOf(
  reader: Reader,
  docs: readonly NotificationDoc[],
  now: Date,
): Promise<Set<NotificationDoc>> {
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
  return obsolete;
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
