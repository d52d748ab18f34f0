/**
 * Deputies have the manager's role in some buildings for a limited time. A timer grants and revokes the role, so every
 * service treats them like other managers. Only current and future deputies are stored; the audit log has the others.
 */
import type { Db } from "mongodb";
import { DAY_MS } from "#backbone/basics";
import type { ResourceDoc } from "#shared/fields";
import { viewOf } from "#shared/view";
import { DeputyPeriodError } from "../errors.ts";
import { DeputySchema } from "./contract.ts";

export interface DeputyDoc extends ResourceDoc {
  userId: string;
  /** A manager or administrator. null: the account was deleted. */
  namedById: string | null;
  buildingIds: string[];
  from: Date;
  to: Date;
  /** Buildings where the role will be revoked, because it was granted for this purpose. Absent: not begun. */
  granted?: string[];
}

export const DEPUTIES = "deputies";
export const deputies = (db: Db) => db.collection<DeputyDoc>(DEPUTIES);

export const viewDeputy = viewOf(DeputySchema, (doc: DeputyDoc, displayName: string) => ({
  displayName,
  status: doc.granted ? ("active" as const) : ("planned" as const),
}));

const MOST_DAYS = 100;

/** @throws DeputyPeriodError */
export function checkPeriod({ from, to }: Pick<DeputyDoc, "from" | "to">, now: Date) {
  const days = (to.getTime() - from.getTime()) / DAY_MS;
  if (to <= now || days <= 0 || days > MOST_DAYS) throw new DeputyPeriodError(MOST_DAYS);
}
