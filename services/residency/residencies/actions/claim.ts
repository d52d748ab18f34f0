import { type AttemptLimits, checkWithLimits } from "#shared/access/attempt-limits";
import { implement } from "#shared/domain/implement";
import { CodeInvalidError, TooManyCodesError } from "../../errors.ts";
import { findUnit, findUnitByCode } from "../../repository.ts";
import { findUnitByName } from "../../units/find-named-unit.ts";
import { joinByCode, joinByContactList } from "../claims.ts";

/**
 * The limit for an IP address comes first, because one person can guess with many accounts at once. It is higher than a
 * user's, because a whole building may share the address. `ip` is empty for internal calls.
 */
function joinCodeLimits(userId: string, ip: string): AttemptLimits {
  const perUser = { key: `join/${userId}`, max: 10, error: TooManyCodesError };
  return ip === "" ? [perUser] : [{ ...perUser, key: `join/ip/${ip}`, max: 60 }, perUser];
}

export const claim = implement(
  "residency.claim",
  async ({ params, actor, call, store, now, clientIp }) => {
    const { unitId, code, relation, buildingId, unitName } = params;
    const { userId } = actor;
    if (code !== undefined) {
      const join = async () => {
        const unit = await (unitId === undefined
          ? findUnitByCode(store.db, code)
          : findUnit(store.db, unitId));
        return store.inTransaction((tx) =>
          joinByCode(tx, { userId, unit, relation, code }),
        );
      };
      const limits = joinCodeLimits(userId, clientIp);
      const residency = await checkWithLimits(store.db, limits, now, () =>
        join().catch((error: unknown) => {
          if (error instanceof CodeInvalidError) return false as const;
          throw error;
        }),
      );
      if (!residency) throw new CodeInvalidError();
      return residency;
    }
    const unit = await (unitId !== undefined
      ? findUnit(store.db, unitId)
      : findUnitByName(store.db, buildingId, unitName));
    const { email } = await call("iam.userExists", { userId });
    return store.inTransaction((tx) =>
      joinByContactList(tx, { userId, unit, relation, email }),
    );
  },
);
