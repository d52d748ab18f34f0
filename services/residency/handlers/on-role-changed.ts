import type { HandlersOf } from "#backbone";
import {
  findNoLongerManagedBuildings,
  revokesManagerRights,
} from "#shared/access/lost-rights";
import { revokeCodesAndInvitations } from "../contacts/revoke-admissions.ts";

export const onRoleChanged = {
  "user.role_changed": {
    handle: async ({ payload }, tx, { call }) => {
      if (!revokesManagerRights(payload)) return;
      const { userId, actorId } = payload;
      await revokeCodesAndInvitations(tx, {
        userId,
        actorId,
        filterNoLongerManaged: (ids) => findNoLongerManagedBuildings(call, payload, ids),
      });
    },
    batch: false,
  },
} satisfies HandlersOf<"residency">;
