import { implement } from "#shared/domain/implement";
import { guessCode } from "../../codes/guess-limit.ts";
import { findUnit, findUnitOfCode } from "../../repository.ts";
import { findUnitNamed } from "../../units/find-named-unit.ts";
import { claimByCode, claimByList } from "../claims.ts";

export const claim = implement(
  "residency.claim",
  async ({ params, actor, call, store, now, clientIp }) => {
    const { unitId, code, relation, buildingId, unitName } = params;
    const { userId } = actor;
    if (code !== undefined)
      return guessCode(store.db, { userId, ip: clientIp }, now, async () => {
        const unit = await (unitId === undefined
          ? findUnitOfCode(store.db, code)
          : findUnit(store.db, unitId));
        return store.inTransaction((tx) =>
          claimByCode(tx, { userId, unit, relation, code }),
        );
      });
    const unit = await (unitId !== undefined
      ? findUnit(store.db, unitId)
      : findUnitNamed(store.db, buildingId, unitName));
    const { email } = await call("iam.userExists", { userId });
    return store.inTransaction((tx) =>
      claimByList(tx, { userId, unit, relation, email }),
    );
  },
);
