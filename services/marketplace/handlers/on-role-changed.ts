import type { HandlersOf } from "#backbone";
import { saveProvider } from "../providers/events.ts";
import { dismiss } from "../providers/model.ts";
import { providers } from "../repository.ts";

export const onRoleChanged = {
  /** A tradesperson who is taken off the staff list gets no more requests, as if dismissed here. */
  "user.role_changed": {
    when: ({ role, change, followsAdmission }) =>
      role === "provider" && change === "revoked" && !followsAdmission,
    handle: async ({ payload: { userId, buildingId, actorId } }, tx, { call }) => {
      const provider = await providers(tx).findOne({ userId });
      if (buildingId === null || provider?.status !== "verified") return;
      if (!provider.admittedIds.includes(buildingId)) return;
      // A late event: they have the role again.
      const { allowed } = await call("iam.hasRole", {
        userId,
        buildingId,
        roles: ["provider"],
      });
      if (!allowed)
        await saveProvider(tx, provider, dismiss(provider, buildingId, tx.now), actorId);
    },
    batch: false,
  },
} satisfies HandlersOf<"marketplace">;
