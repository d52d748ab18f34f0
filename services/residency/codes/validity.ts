/** Decides what a code still allows, now that people may have left its unit. */
import type { DbOrTx } from "#shared/mongo/collection";
import { type ContactDoc, getRecordId, toStay } from "../contacts/contacts.ts";
import { ACCOUNT_DELETED, type CodeDoc, type UnitDoc } from "../model.ts";
import { buildings, contacts, residencies } from "../repository.ts";
import { hasEnded, startOfDay } from "../residencies/stay.ts";

export interface CodeEffect {
  status: "open" | "claim_only" | "ended";
  /** The entry that a personal code joins. */
  contact?: ContactDoc;
}

/** Loads a unit's people, and returns a function that judges its codes. It ignores a code's expiry and uses. */
export async function loadCodeCheck(
  source: DbOrTx,
  { _id: unitId, buildingId }: UnitDoc,
  now: Date,
): Promise<(code: CodeDoc) => CodeEffect> {
  const { timeZone = "UTC" } =
    (await buildings(source).findOne({ _id: buildingId })) ?? {};
  const contactDocs = await contacts(source).find({ unitId }).toArray();
  const lastMoveOut = await residencies(source).findOne(
    {
      unitId,
      method: { $ne: null },
      reason: { $ne: ACCOUNT_DELETED },
      $or: [{ to: { $ne: null } }, { status: { $in: ["ended", "revoked"] } }],
    },
    { sort: { updatedAt: -1 } },
  );
  return (code) => {
    if (code.recordId === undefined) {
      const isOutdated =
        (lastMoveOut && lastMoveOut.updatedAt >= code.createdAt) ||
        hasListedLeaver(code, contactDocs, timeZone);
      return { status: isOutdated ? "claim_only" : "open" };
    }
    const contact = contactDocs.find((doc) => getRecordId(doc) === code.recordId);
    return contact?.userId === null && !hasEnded(toStay(contact), timeZone, now)
      ? { status: "open", contact }
      : { status: "ended" };
  };
}

/**
 * Returns true if a listed person may hold the code although they have left or will leave. Only people who were known
 * to have left when the code was created don't count.
 */
function hasListedLeaver(
  { listed = [], createdAt }: CodeDoc,
  contactDocs: readonly ContactDoc[],
  timeZone: string,
): boolean {
  const hadLeft = (contact: ContactDoc): boolean =>
    listed.some(({ recordId, hasLeft }) => hasLeft && recordId === getRecordId(contact));
  const currentIds = contactDocs.map(getRecordId);
  return (
    listed.some(({ recordId, hasLeft }) => !hasLeft && !currentIds.includes(recordId)) ||
    contactDocs.some(
      (contact) => contact.userId === null && contact.to && !hadLeft(contact),
    ) ||
    contactDocs
      .flatMap(({ predecessors = [] }) => predecessors)
      .some(
        ({ replacedAt, replacedFrom }) =>
          replacedAt >= createdAt || startOfDay(replacedFrom, timeZone) > createdAt,
      )
  );
}
