/** Finds the household of somebody who leaves a unit, and asks the managers about those for whom nobody has answered. */
import type { Db } from "mongodb";
import { type Call, type JobKind, type Tx, untilDone } from "#backbone";
import { type Actor, isManagerOf } from "#shared/actor";
import { type ContactDoc, listRecordIds } from "../contacts/contacts.ts";
import { publishContactListUpdated } from "../events.ts";
import type { ResidencyDoc } from "../model.ts";
import { codes, contacts, loadTimeZone, residencies, units } from "../repository.ts";
import { loadAccounts } from "../residencies/claimants.ts";
import { toLocalDay } from "../residencies/stay.ts";
import { JOINED_STATUS_FILTER } from "../residencies/view-person.ts";
import { mergePeople, type Occupant } from "../spreadsheets/export-rows.ts";

const JOB_KIND = "ask-about-household";

export const hasEntryId = ({ entry, residency }: Occupant, id: string): boolean =>
  entry?.id === id || residency?._id === id;

const getRelation = ({ row }: Occupant) => row.relation ?? "tenant";
const isThereOn = ({ row: { from, to } }: Occupant, day: string): boolean =>
  (from ?? day) <= day && day <= (to ?? day);

/** Loads a unit's people, together with the leaver whose residency or contact has this id, even if it has ended. */
export async function loadOccupants(
  db: Db,
  call: Call,
  unitId: string,
  leaverId: string,
) {
  const [entries, residents] = await Promise.all([
    contacts(db).find({ unitId }).toArray(),
    residencies(db)
      .find({ unitId, $or: [{ status: JOINED_STATUS_FILTER }, { _id: leaverId }] })
      .toArray(),
  ]);
  const accounts = await loadAccounts(
    call,
    residents.map(({ userId }) => userId),
  );
  const occupants = mergePeople(entries, residents, accounts);
  const leaver = occupants.find((occupant) => hasEntryId(occupant, leaverId));
  return { leaver, others: occupants.filter((occupant) => occupant !== leaver) };
}

/**
 * Returns the people who may leave together with the leaver. Somebody who came through a resident belongs to that
 * resident. Other family members belong to the unit's tenants, or to its owners if it has no tenant. People with the
 * leaver's own relation, such as a second tenant, count too.
 */
export function findHousehold(
  leaver: Occupant,
  others: readonly Occupant[],
  today: string,
): Occupant[] {
  const everybody = [leaver, ...others];
  const hasTenant =
    getRelation(leaver) === "tenant" ||
    others.some((other) => getRelation(other) === "tenant" && isThereOn(other, today));
  const headsFamily = getRelation(leaver) === (hasTenant ? "tenant" : "owner");
  const findBringer = ({ entry }: Occupant) =>
    entry?.broughtBy &&
    everybody.find(({ residency }) => residency?.userId === entry.broughtBy);
  const household = new Set([
    leaver,
    ...others.filter(
      (other) =>
        !findBringer(other) &&
        (getRelation(other) === getRelation(leaver) ||
          (getRelation(other) === "family" && headsFamily)),
    ),
  ]);
  // The loop also visits the members that it adds, so a partner's partner is found.
  for (const member of household)
    for (const other of others) if (findBringer(other) === member) household.add(other);
  return others.filter(
    (other) => household.has(other) && (other.row.to ?? today) >= today,
  );
}

/**
 * Ends the invitations, personal codes and approved addresses of the people whom a revoked resident has brought, unless
 * they have joined.
 */
export async function endPartnerInvitations(
  tx: Tx<"residency">,
  { unitId, userId, buildingId, actorId }: ResidencyDoc,
): Promise<void> {
  const filter = { unitId, broughtBy: userId, userId: null };
  const partners = await contacts(tx).find(filter).toArray();
  if (partners.length === 0) return;
  await contacts(tx).updateMany(filter, {
    $set: { vouchedBy: null, isBringerRevoked: true },
    $unset: { invitation: "" },
  });
  await codes(tx).updateMany(
    { unitId, recordId: { $in: partners.flatMap(listRecordIds) }, revokedAt: null },
    { $set: { revokedAt: tx.now } },
  );
  publishContactListUpdated(tx, buildingId, actorId, { changed: partners.length });
}

async function findUnitsWithFamily(
  tx: Tx<"residency">,
  unitIds: string[],
): Promise<Set<string>> {
  const family = { unitId: { $in: unitIds }, relation: "family" as const };
  return new Set([
    ...(await contacts(tx).distinct("unitId", family)),
    ...(await residencies(tx).distinct("unitId", {
      ...family,
      status: JOINED_STATUS_FILTER,
    })),
  ]);
}

/**
 * Schedules the question about the household of a resident, or of a contact who has not joined. Call it before a
 * residency ends. A job asks it, because it needs the iam service, on which the end of access must not wait.
 * @param answeredFor counts only if the actor is a manager
 */
export async function askAboutHousehold(
  tx: Tx<"residency">,
  stay: ResidencyDoc | ContactDoc,
  actor: Actor,
  answeredFor: string[] = [],
): Promise<void> {
  const { unitId, buildingId } = stay;
  const isResidency = "status" in stay;
  if (isResidency && stay.status !== "verified" && stay.status !== "upcoming") return;
  const hasFamily = (await findUnitsWithFamily(tx, [unitId])).has(unitId);
  const data = {
    buildingId,
    unitId,
    stayId: isResidency ? stay._id : stay.id,
    answeredFor: isManagerOf(actor, buildingId) ? answeredFor : [],
  };
  if (hasFamily) await tx.reschedule({ kind: JOB_KIND, key: data.stayId, data });
}

/** Schedules the same question for many leavers, with a number of commands that doesn't depend on how many they are. */
export async function askAboutHouseholds(
  tx: Tx<"residency">,
  buildingId: string,
  leavers: readonly { unitId: string; stayId: string }[],
): Promise<void> {
  const unitIds = await findUnitsWithFamily(
    tx,
    leavers.map(({ unitId }) => unitId),
  );
  await tx.schedule(
    ...leavers
      .filter(({ unitId }) => unitIds.has(unitId))
      .map((leaver) => ({
        kind: JOB_KIND,
        key: leaver.stayId,
        data: { buildingId, ...leaver, answeredFor: [] },
      })),
  );
}

export const askAboutHouseholdJob: JobKind<
  "residency",
  { buildingId: string; unitId: string; stayId: string; answeredFor: string[] }
> = {
  kind: JOB_KIND,
  async run({ data }, { store: { db }, call }) {
    const { buildingId, unitId, stayId, answeredFor } = data;
    const { leaver, others } = await loadOccupants(db, call, unitId, stayId);
    return async (tx) => {
      if (!leaver) return;
      const leaverId = leaver.residency?.userId ?? stayId;
      const today = toLocalDay(tx.now, await loadTimeZone(tx, data));
      const staying = findHousehold(leaver, others, today).filter(({ row }) => !row.to);
      // If a second tenant stays, the family still has somebody to belong to.
      const hasHead = staying.some((other) => getRelation(other) === getRelation(leaver));
      const unit = await units(tx).findOne({ _id: unitId });
      const leftBehind = staying
        .filter(
          (member) =>
            getRelation(member) === "family" &&
            (member.entry?.broughtBy === leaverId || !hasHead) &&
            !answeredFor.some((id) => hasEntryId(member, id)) &&
            !unit?.leftBehind?.some(
              (asked) => asked.leaverId === leaverId && hasEntryId(member, asked.entryId),
            ),
        )
        .map(({ entry, residency }) => ({
          entryId: entry?.id ?? residency?._id ?? "",
          leaverId,
        }));
      if (!unit || leftBehind.length === 0) return;
      await units(tx).updateOne(
        { _id: unitId },
        { $push: { leftBehind: { $each: leftBehind } } },
      );
      tx.publish("household.left_behind", { buildingId, unitId, unitName: unit.name });
    };
  },
  ...untilDone,
};
