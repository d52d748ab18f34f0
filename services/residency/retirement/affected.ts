/**
 * Counts and applies the effects of retiring a unit or a building. The caller first gets the counts as a preview, and
 * must send them back to confirm the retirement.
 */

import type { Call, Tx } from "#backbone";
import { typedKeys } from "#backbone/basics";
import { type Actor, isKey } from "#shared/actor";
import type { ContactDoc } from "../contacts/contacts.ts";
import { keepFormerStays } from "../contacts/former-stays.ts";
import { RetirementUnconfirmedError } from "../errors.ts";
import { publishContactListUpdated, publishResidenciesClosed } from "../events.ts";
import { changeStatus, type ResidencyDoc } from "../model.ts";
import { codes, contacts, residencies, toListedAs } from "../repository.ts";
import { archivePayers } from "./last-payers.ts";

/** How many residents, pending requests to join, join codes and contacts a retirement affects. */
export interface AffectedCounts {
  residents: number;
  claims: number;
  codes: number;
  contacts: number;
}

type UnitFilter = { unitId: string } | { unitId: { $in: string[] } };
type ReadTx = Pick<Tx<"residency">, "collection" | "now">;

const buildActiveFilter = (where: UnitFilter) => ({ ...where, live: { $exists: true } });
const buildUsableCodesFilter = (where: UnitFilter, now: Date) => ({
  ...where,
  revokedAt: null,
  expiresAt: { $gt: now },
  $expr: { $lt: ["$uses", "$maxUses"] },
});

export async function countAffected(
  tx: ReadTx,
  where: UnitFilter,
): Promise<AffectedCounts> {
  const activeResidencies = await residencies(tx)
    .find(buildActiveFilter(where))
    .toArray();
  const claims = activeResidencies.filter(({ status }) => status === "pending").length;
  return {
    residents: activeResidencies.length - claims,
    claims,
    codes: await codes(tx).countDocuments(buildUsableCodesFilter(where, tx.now)),
    contacts: await contacts(tx).countDocuments({ ...where, userId: null }),
  };
}

type Place = { buildingId: string; unitId?: string };

/** Counts the unfinished tickets of a building or unit. */
export async function countOpenTickets(call: Call, where: Place): Promise<number> {
  const { total } = await call("tickets.totals", {
    ...where,
    status: ["open", "in_progress", "deferred"],
  });
  return total;
}

/** Loads the open work for the preview of a retirement, because the residents who have reported it lose access. */
export async function loadOpenWork(
  call: Call,
  actor: Actor,
  where: Place,
): Promise<{ openTickets: number; openDangers: { id: string; title: string }[] }> {
  const { items } = await call("tickets.list", {
    ...where,
    danger: true,
    sort: "-priority",
    limit: 100,
  });
  return {
    openTickets: await countOpenTickets(call, where),
    openDangers: items.map(({ id, title }) => ({ id, title: isKey(actor) ? "" : title })),
  };
}

/**
 * Returns true if the caller has confirmed exactly the current counts, so that nothing happens that the preview did not
 * show. A missing count means 0.
 */
export const isConfirmed = <K extends string>(
  affected: Readonly<Record<K, number>>,
  confirmed: Partial<Record<K, number>> = {},
): boolean =>
  typedKeys(affected).every((kind) => affected[kind] === (confirmed[kind] ?? 0));

/**
 * Checks that the caller has confirmed the current counts.
 * @throws RetirementUnconfirmedError
 */
export function checkConfirmed(
  affected: AffectedCounts,
  confirmed: Partial<AffectedCounts> | undefined,
): void {
  if (!isConfirmed({ ...affected }, confirmed))
    throw new RetirementUnconfirmedError({ ...affected });
}

const toStayKey = ({ unitId, userId }: ContactDoc | ResidencyDoc): string =>
  `${userId}/${unitId}`;

/**
 * Empties the units: ends their residencies, rejects pending requests to join, revokes their codes and deletes their
 * contacts. The number of commands doesn't depend on the number of people, so that a large building fits into a request.
 */
export async function vacateUnits(
  tx: Tx<"residency">,
  where: UnitFilter,
  buildingId: string,
  actorId: string,
): Promise<void> {
  const activeResidencies = await residencies(tx)
    .find(buildActiveFilter(where))
    .toArray();
  const contactDocs = await contacts(tx).find(where).toArray();
  await archivePayers(tx, contactDocs, activeResidencies);
  const contactsByStay = Map.groupBy(contactDocs, toStayKey);
  const ownContacts: ContactDoc[] = [];
  const closedResidencies: ResidencyDoc[] = [];
  for (const old of activeResidencies) {
    const to = old.status === "pending" ? "rejected" : "ended";
    const linkedContacts = (to === "ended" && contactsByStay.get(toStayKey(old))) || [];
    ownContacts.push(...linkedContacts);
    closedResidencies.push({
      ...changeStatus({ ...old, isVacated: true }, to, { actorId }, tx.now),
      ...(linkedContacts[0] && { listedAs: toListedAs(linkedContacts[0]) }),
    });
  }
  if (closedResidencies.length > 0)
    await residencies(tx).bulkWrite(
      closedResidencies.map((replacement) => ({
        replaceOne: { filter: { _id: replacement._id }, replacement },
      })),
    );
  for (const reason of ["rejected", "ended"] as const)
    await publishResidenciesClosed(
      tx,
      closedResidencies.filter(({ status }) => status === reason),
      reason,
    );
  await codes(tx).updateMany(buildUsableCodesFilter(where, tx.now), {
    $set: { revokedAt: tx.now },
  });
  const otherContacts = [...new Set(contactDocs).difference(new Set(ownContacts))];
  await keepFormerStays(tx, ownContacts);
  await keepFormerStays(tx, otherContacts, { isVacated: true });
  await contacts(tx).deleteMany(where);
  publishContactListUpdated(tx, buildingId, actorId, { removed: otherContacts.length });
}
