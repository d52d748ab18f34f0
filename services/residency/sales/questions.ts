/** Finds the records that may hide an unfinished sale, so that a seller still pays or gets the buyer's invoices. */
import type { Db } from "mongodb";
import { v5 } from "uuid";
import type { Call, Tx } from "#backbone";
import type { ResultOf } from "#shared/contract";
import { type ContactDoc, getRecordId } from "../contacts/contacts.ts";
import { listInheritedDetails } from "../contacts/correct-contact.ts";
import { hasEntryId } from "../leaving/household.ts";
import type { UnitDoc } from "../model.ts";
import { contacts, findBuilding, residencies, units } from "../repository.ts";
import { loadAccounts } from "../residencies/claimants.ts";
import { mergeOccupants } from "../residencies/occupants.ts";
import { toLocalDay } from "../residencies/stay.ts";
import { JOINED_STATUS_FILTER } from "../residencies/view-person.ts";
import { mergePeople, type Occupant } from "../spreadsheets/export-rows.ts";

type Question = ResultOf<"residency.listSaleQuestions">["items"][number];
type Draft = Omit<Question, "unitName">;
type Person = ResultOf<"residency.occupancy">["people"][number];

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
function cameLater(owner: Person, first: Person): boolean {
  if (owner.from)
    return first.from ? owner.from > first.from : owner.since >= first.since;
  return !!owner.recordId && owner.since.slice(0, 10) > first.since.slice(0, 10);
}

const getName = ({ name, knownAs }: Person): string => name ?? knownAs?.[0] ?? "";

function askAboutPair(
  kind: "later_owner" | "earlier_family",
  earlier: Person,
  later: Person,
): Draft {
  const { recordId, userId, unitId } = kind === "later_owner" ? later : earlier;
  return {
    id: deriveQuestionId(kind, recordId ?? userId ?? ""),
    kind,
    unitId,
    name: getName(later),
    formerName: getName(earlier),
    contactId: null,
    hasJoined: false,
  };
}

function askAboutOwners(people: readonly Person[], today: string): Draft[] {
  const owners = people.filter(({ relation }) => relation === "owner");
  const [first] = owners
    .filter(({ to }) => to === null)
    .toSorted((a, b) => Number(cameLater(a, b)) - Number(cameLater(b, a)));
  if (!first) return [];
  return owners
    .filter(
      (owner) =>
        owner !== first && (owner.to ?? today) >= today && cameLater(owner, first),
    )
    .map((owner) => askAboutPair("later_owner", first, owner));
}

/** Asks about the family members who were there before all present owners and tenants, such as a seller's partner. */
function askAboutFamily(people: readonly Person[], today: string): Draft[] {
  const holders = people.filter(
    ({ relation, to }) => relation !== "family" && (to ?? today) >= today,
  );
  const [holder] = holders;
  if (!holder) return [];
  return people
    .filter(
      ({ relation, from, to, since }) =>
        relation === "family" &&
        to === null &&
        holders.every((other) => (other.from ?? "") > (from ?? since.slice(0, 10))),
    )
    .map((member) => askAboutPair("earlier_family", member, holder));
}

/** Asks about the people whom a resident has left behind, until they get a last day, or the move-out is undone. */
function askAboutLeftBehind(
  { _id: unitId, leftBehind = [] }: UnitDoc,
  occupants: readonly Occupant[],
  accounts: ReadonlyMap<string, { displayName: string }>,
): Draft[] {
  const staying = occupants.filter(({ row }) => !row.to);
  return leftBehind.flatMap(({ entryId, leaverId }) => {
    const member = staying.find((occupant) => hasEntryId(occupant, entryId));
    const isLeaver = ({ entry, residency }: Occupant): boolean =>
      residency?.userId === leaverId || entry?.id === leaverId;
    if (!member || staying.some(isLeaver)) return [];
    return {
      id: deriveQuestionId("left_behind", `${entryId}/${leaverId}`),
      kind: "left_behind",
      unitId,
      name: member.row.name ?? member.row.email ?? "",
      formerName:
        accounts.get(leaverId)?.displayName ?? occupants.find(isLeaver)?.row.name ?? "",
      contactId: null,
      hasJoined: false,
    };
  });
}

/** Returns the building's questions that no manager has dismissed. */
export async function findSaleQuestions(
  { db, call, now }: { db: Db; call: Call; now: Date },
  buildingId: string,
): Promise<Question[]> {
  const [{ timeZone }, contactDocs, residents, leftUnits] = await Promise.all([
    findBuilding(db, buildingId),
    contacts(db).find({ buildingId }).toArray(),
    residencies(db).find({ buildingId, status: JOINED_STATUS_FILTER }).toArray(),
    units(db)
      .find({ buildingId, leftBehind: { $exists: true } })
      .toArray(),
  ]);
  const accounts = await loadAccounts(call, [
    ...residents.map(({ userId }) => userId),
    ...leftUnits.flatMap(({ leftBehind = [] }) =>
      leftBehind.map(({ leaverId }) => leaverId),
    ),
  ]);
  const { people } = mergeOccupants(residents, contactDocs, accounts);
  const today = toLocalDay(now, timeZone);
  const drafts = [
    ...contactDocs.flatMap(askAboutPredecessor),
    ...leftUnits.flatMap((unit) => {
      const isInUnit = ({ unitId }: { unitId: string }) => unitId === unit._id;
      const occupants = mergePeople(
        contactDocs.filter(isInUnit),
        residents.filter(isInUnit),
        accounts,
      );
      return askAboutLeftBehind(unit, occupants, accounts);
    }),
    ...[...Map.groupBy(people, ({ unitId }) => unitId).values()].flatMap((unitPeople) => [
      ...askAboutOwners(unitPeople, today),
      ...askAboutFamily(unitPeople, today),
    ]),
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
