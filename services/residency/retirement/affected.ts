/** The effects of retiring a unit or building. They are shown first, and the request must confirm the same numbers. */

import type { Call, Tx } from "#backbone";
import { namesOf } from "#backbone/basics";
import { RetirementUnconfirmedError } from "../errors.ts";
import { publishListUpdated } from "../events.ts";
import { codes, contacts, residencies } from "../repository.ts";
import { leaveNow } from "../residencies/decide.ts";
import { keepLastPayers } from "./last-payers.ts";

/** Number of affected objects of each kind. */
export interface Affected {
  residents: number;
  claims: number;
  codes: number;
  contacts: number;
}

type Where = { unitId: string } | { unitId: { $in: string[] } };
type Writer = Pick<Tx<"residency">, "collection" | "now">;

const living = (where: Where) => ({ ...where, live: { $exists: true } });
const usable = (where: Where, now: Date) => ({
  ...where,
  revokedAt: null,
  expiresAt: { $gt: now },
});

export async function affectedBy(tx: Writer, where: Where): Promise<Affected> {
  const found = await residencies(tx).find(living(where)).toArray();
  const claims = found.filter(({ status }) => status === "pending").length;
  return {
    residents: found.length - claims,
    claims,
    codes: await codes(tx).countDocuments(usable(where, tx.now)),
    contacts: await contacts(tx).countDocuments(where),
  };
}

/** Open tickets without a reporter who could be asked. They remain with the staff. */
export async function openTickets(
  call: Call,
  where: { buildingId: string; unitId?: string },
): Promise<number> {
  const { total } = await call("tickets.totals", {
    ...where,
    status: ["open", "in_progress", "deferred"],
  });
  return total;
}

/** Prevents effects that the caller has not seen. */
export const isConfirmed = <K extends string>(
  affected: Readonly<Record<K, number>>,
  confirmed: Partial<Record<K, number>> = {},
): boolean =>
  namesOf(affected).every((kind) => affected[kind] === (confirmed[kind] ?? 0));

/** @throws RetirementUnconfirmedError */
export function checkConfirmed(
  affected: Affected,
  confirmed: Partial<Affected> | undefined,
): void {
  if (!isConfirmed({ ...affected }, confirmed))
    throw new RetirementUnconfirmedError({ ...affected });
}

/** Ends all residencies, rejects claims, and deletes codes and contacts. */
export async function clear(
  tx: Tx<"residency">,
  where: Where,
  buildingId: string,
  actorId: string,
): Promise<void> {
  const found = await residencies(tx).find(living(where)).toArray();
  await keepLastPayers(tx, await contacts(tx).find(where).toArray(), found);
  for (const old of found)
    await leaveNow(tx, old, old.status === "pending" ? "rejected" : "ended", { actorId });
  await codes(tx).updateMany(usable(where, tx.now), { $set: { revokedAt: tx.now } });
  const { deletedCount } = await contacts(tx).deleteMany(where);
  publishListUpdated(tx, buildingId, actorId, { removed: deletedCount });
}
