/** Finds the records that may hide an unfinished sale, so that a seller still pays or gets the buyer's invoices. */
import type { Db } from "mongodb";
import { v5 } from "uuid";
import type { Call, Tx } from "#backbone";
import type { ResultOf } from "#shared/contract";
import { type ContactDoc, getRecordId } from "../contacts/contacts.ts";
import { listInheritedDetails } from "../contacts/correct-contact.ts";
import { contacts, findBuilding, residencies, units } from "../repository.ts";
import { loadAccounts } from "../residencies/claimants.ts";
import { mergeOccupants } from "../residencies/occupants.ts";
import { toLocalDay } from "../residencies/stay.ts";
import { JOINED_STATUS_FILTER } from "../residencies/view-person.ts";

type Question = ResultOf<"residency.listSaleQuestions">["items"][number];
type Draft = Omit<Question, "unitName">;
type Owner = ResultOf<"residency.occupancy">["people"][number];

const deriveQuestionId = (kind: Question["kind"], personId = ""): string =>
  v5(`${kind}/${personId}`, v5.URL);

/** Stores that a manager has answered the question of this kind about the contact's person. */
export async function dismissQuestion(
  tx: Tx<"residency">,
  kind: Question["kind"],
  contact: ContactDoc,
): Promise<void> {
  const dismissedQuestions = deriveQuestionId(kind, getRecordId(contact));
  await units(tx).updateOne(
    { _id: contact.unitId },
    { $addToSet: { dismissedQuestions } },
  );
}

function askAboutPredecessor(contact: ContactDoc): Draft[] {
  const predecessor = contact.predecessors?.at(-1);
  if (!predecessor) return [];
  if (predecessor.isConfirmed && listInheritedDetails(contact).length === 0) return [];
  const kind = predecessor.isConfirmed ? "shared_details" : "unconfirmed";
  return [
    {
      id: deriveQuestionId(kind, getRecordId(contact)),
      kind,
      unitId: contact.unitId,
      name: contact.name ?? contact.email ?? "",
      formerName: predecessor.name,
      contactId: contact.id,
      hasJoined: contact.userId !== null,
    },
  ];
}

/**
 * Compares two owners by their first days, or else by when they were added. Somebody who has only joined with a code
 * doesn't count as later, because the billing service takes them for a member of the listed owner's household.
 */
function cameLater(owner: Owner, first: Owner): boolean {
  if (owner.from)
    return first.from ? owner.from > first.from : owner.since >= first.since;
  return !!owner.recordId && owner.since.slice(0, 10) > first.since.slice(0, 10);
}

const getName = ({ name, knownAs }: Owner): string => name ?? knownAs?.[0] ?? "";

function askAboutOwners(owners: readonly Owner[], today: string): Draft[] {
  const [first] = owners
    .filter(({ to }) => to === null)
    .toSorted((a, b) => Number(cameLater(a, b)) - Number(cameLater(b, a)));
  if (!first) return [];
  return owners
    .filter(
      (owner) =>
        owner !== first && (owner.to ?? today) >= today && cameLater(owner, first),
    )
    .map((owner) => ({
      id: deriveQuestionId("later_owner", owner.recordId ?? owner.userId ?? ""),
      kind: "later_owner",
      unitId: owner.unitId,
      name: getName(owner),
      formerName: getName(first),
      contactId: null,
      hasJoined: false,
    }));
}

/** Returns the building's questions that no manager has dismissed. */
export async function findSaleQuestions(
  { db, call, now }: { db: Db; call: Call; now: Date },
  buildingId: string,
): Promise<Question[]> {
  const [{ timeZone }, contactDocs, joinedOwners] = await Promise.all([
    findBuilding(db, buildingId),
    contacts(db)
      .find({
        buildingId,
        $or: [{ relation: "owner" }, { "predecessors.0": { $exists: true } }],
      })
      .toArray(),
    residencies(db)
      .find({ buildingId, status: JOINED_STATUS_FILTER, relation: "owner" })
      .toArray(),
  ]);
  const accounts = await loadAccounts(
    call,
    joinedOwners.map(({ userId }) => userId),
  );
  const owners = mergeOccupants(joinedOwners, contactDocs, accounts).people.filter(
    ({ relation }) => relation === "owner",
  );
  const today = toLocalDay(now, timeZone);
  const drafts = [
    ...contactDocs.flatMap(askAboutPredecessor),
    ...[...Map.groupBy(owners, ({ unitId }) => unitId).values()].flatMap((unitOwners) =>
      askAboutOwners(unitOwners, today),
    ),
  ];
  const unitDocs = await units(db)
    .find({ _id: { $in: drafts.map(({ unitId }) => unitId) } })
    .toArray();
  const unitsById = new Map(unitDocs.map((unit) => [unit._id, unit]));
  return drafts.flatMap((draft) => {
    const unit = unitsById.get(draft.unitId);
    return unit && !unit.dismissedQuestions?.includes(draft.id)
      ? { ...draft, unitName: unit.name }
      : [];
  });
}
