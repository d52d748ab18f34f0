import { DAY_MS } from "#backbone/basics";
import type { ResourceDoc } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";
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

export const deputies = declareCollection<DeputyDoc>("deputies");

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
