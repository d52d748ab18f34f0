/**
 * Counts and applies the effects of retiring a unit or a building. The caller first gets the counts as a preview, and
 * must send them back to confirm the retirement.
 */

import type { Call, Tx } from "#backbone";
import { typedKeys } from "#backbone/basics";
import { type Actor, isKey } from "#shared/actor";
import { keepFormerStays } from "../contacts/former-stays.ts";
import { RetirementUnconfirmedError } from "../errors.ts";
import { publishContactListUpdated } from "../events.ts";
import { codes, contacts, residencies } from "../repository.ts";
import { closeNow } from "../residencies/decide.ts";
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

/**
 * Empties the units: ends their residencies, rejects pending requests to join, revokes their codes and deletes their
 * contacts.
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
  await archivePayers(tx, await contacts(tx).find(where).toArray(), activeResidencies);
  for (const old of activeResidencies)
    await closeNow(
      tx,
      { ...old, isVacated: true },
      old.status === "pending" ? "rejected" : "ended",
      { actorId },
    );
  await codes(tx).updateMany(buildUsableCodesFilter(where, tx.now), {
    $set: { revokedAt: tx.now },
  });
  await keepFormerStays(tx, await contacts(tx).find(where).toArray(), {
    isVacated: true,
  });
  const { deletedCount } = await contacts(tx).deleteMany(where);
  publishContactListUpdated(tx, buildingId, actorId, { removed: deletedCount });
}
