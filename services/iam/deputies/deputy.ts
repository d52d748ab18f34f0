import { DAY_MS } from "#backbone/basics";
import type { ResourceDoc } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";
import { viewOf } from "#shared/view";
import { DeputyPeriodError } from "../errors.ts";
import { DeputySchema } from "./contract.ts";

/** One term of a deputy: the user has the manager role in the buildings between `from` and `to`. */
export interface DeputyDoc extends ResourceDoc {
  userId: string;
  /** The manager or administrator who appointed the deputy, or null if that person's account was deleted. */
  namedById: string | null;
  buildingIds: string[];
  from: Date;
  to: Date;
  /**
   * The buildings in which this term gave the user the manager role, which is revoked there when the term ends. The
   * field is absent until the term begins.
   */
  granted?: string[];
  /** Set if an upgrade has asked the managers whether they still want this deputy. */
  isQuestioned?: true;
}

export const deputies = declareCollection<DeputyDoc>("deputies");

export const viewDeputy = viewOf(DeputySchema, (doc: DeputyDoc, displayName: string) => ({
  displayName,
  status: doc.granted ? ("active" as const) : ("planned" as const),
}));

const MAX_TERM_DAYS = 100;

/**
 * Checks that a deputy's term ends in the future and after its start, and is not too long.
 * @throws DeputyPeriodError
 */
export function checkPeriod({ from, to }: Pick<DeputyDoc, "from" | "to">, now: Date) {
  const days = (to.getTime() - from.getTime()) / DAY_MS;
  if (to <= now || days <= 0 || days > MAX_TERM_DAYS)
    throw new DeputyPeriodError(MAX_TERM_DAYS);
}
