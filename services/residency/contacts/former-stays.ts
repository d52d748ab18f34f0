/**
 * Keeps the stays that a deleted contact has recorded, so that neither an import nor a request to join takes somebody who
 * has left for a newcomer. A person who has joined needs no such record, because their ended residency stays.
 */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import {
  type KnownPerson,
  listPredecessors,
  toKnownPerson,
} from "../spreadsheets/list-known.ts";
import { type ContactDoc, getRecordId } from "./contacts.ts";

/** A person's last stay in a unit. `_id` is the person's record id. */
export interface FormerStayDoc extends Omit<KnownPerson, "id"> {
  _id: string;
  buildingId: string;
  /** Set if the contact was deleted by the retirement of its unit or building. */
  isVacated?: true;
}
export const formerStays = declareCollection<FormerStayDoc>("former_stays");

const ERASED = { name: null, email: null, phone: null, formerNames: [], isErased: true };

/** Call it when contacts are deleted. It keeps each one's previous people, and its own person if they have a last day. */
export async function keepFormerStays(
  tx: Tx<"residency">,
  contacts: readonly ContactDoc[],
  fields: Pick<FormerStayDoc, "isVacated"> = {},
): Promise<void> {
  const writes = contacts.flatMap((contact) =>
    [
      ...listPredecessors(contact),
      ...(contact.to && contact.userId === null
        ? [toKnownPerson(getRecordId(contact) ?? contact.id, contact)]
        : []),
    ].map(({ id, ...person }) => ({
      replaceOne: {
        filter: { _id: id },
        replacement: {
          ...person,
          ...(person.isErased && ERASED),
          ...fields,
          buildingId: contact.buildingId,
        },
        upsert: true,
      },
    })),
  );
  if (writes.length > 0) await formerStays(tx).bulkWrite(writes);
}

/** Leaves only the unit, the relation and the days of these stays. */
export async function eraseFormerStays(
  tx: Tx<"residency">,
  filter: Filter<FormerStayDoc>,
): Promise<void> {
  await formerStays(tx).updateMany(filter, { $set: ERASED });
}

/** Call it when a contact is erased. It keeps the person's stays in the unit, also earlier ones, without their details. */
export async function keepErasedStays(
  tx: Tx<"residency">,
  contact: ContactDoc,
): Promise<void> {
  const { buildingId, unitId, email, name, formerNames = [] } = contact;
  const names = { $in: [...formerNames, ...(name ? [name] : [])] };
  await keepFormerStays(tx, [contact]);
  await eraseFormerStays(tx, {
    buildingId,
    unitId,
    $or: [
      { _id: getRecordId(contact) ?? contact.id },
      { name: names },
      { formerNames: names },
      ...(email ? [{ email }] : []),
    ],
  });
}
