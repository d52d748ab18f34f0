import type { HandlersOf } from "#backbone";
import { endsManaging, lostAmong } from "#shared/access/lost-rights";
import { whyUnbacked } from "../backing.ts";
import { disable, endpoints, keys } from "../repository.ts";

export const onRoleChanged = {
  /** Every use checks the owner's rights too. This keeps a later role from reviving what an earlier one has set up. */
  "user.role_changed": {
    handle: async ({ payload }, tx, { call }) => {
      if (!endsManaging(payload)) return;
      const { userId: ownerId } = payload;
      const own = await keys(tx).find({ ownerId }).toArray();
      const lost = await lostAmong(
        call,
        payload,
        own.flatMap((key) => key.buildingIds),
      );
      if (lost.length > 0) {
        await keys(tx).updateMany({ ownerId }, { $pullAll: { buildingIds: lost } });
        await keys(tx).deleteMany({ ownerId, buildingIds: { $size: 0 } });
      }
      const backed = await endpoints(tx)
        .find({ status: "active", $or: [{ ownerId }, { "secretBy.userId": ownerId }] })
        .toArray();
      for (const endpoint of backed) {
        const reason = await whyUnbacked({ db: tx.db, call, now: tx.now }, endpoint);
        if (reason) await disable(tx, endpoint._id, reason);
      }
    },
    batch: false,
  },
} satisfies HandlersOf<"integrations">;
