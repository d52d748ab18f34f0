import { implement } from "#shared/domain/implement";
import { withGuessLimit } from "../../codes/guess-limit.ts";
import { findUnit, findUnitByCode } from "../../repository.ts";
import { findUnitByName } from "../../units/find-named-unit.ts";
import { joinByCode, joinByContactList } from "../claims.ts";

export const claim = implement(
  "residency.claim",
  async ({ params, actor, call, store, now, clientIp }) => {
    const { unitId, code, relation, buildingId, unitName } = params;
    const { userId } = actor;
    if (code !== undefined)
      return withGuessLimit(store.db, { userId, ip: clientIp }, now, async () => {
        const unit = await (unitId === undefined
          ? findUnitByCode(store.db, code)
          : findUnit(store.db, unitId));
        return store.inTransaction((tx) =>
          joinByCode(tx, { userId, unit, relation, code }),
        );
      });
    const unit = await (unitId !== undefined
      ? findUnit(store.db, unitId)
      : findUnitByName(store.db, buildingId, unitName));
    const { email } = await call("iam.userExists", { userId });
    return store.inTransaction((tx) =>
      joinByContactList(tx, { userId, unit, relation, email }),
    );
  },
);
