import { type ActionContext, implement } from "#shared/domain/implement";
import { endAccess, endSession } from "../end-access.ts";

export const logout = implement(
  "iam.logout",
  async ({ deps: { invalidateActorCache }, actor, store }) => {
    await store.inTransaction((tx) => endSession(tx, actor.userId, actor.sessionId));
    invalidateActorCache(actor.userId);
    return {};
  },
);

export const logoutAll = implement("iam.logoutAll", (context) =>
  logOutEverywhere(context, context.actor.userId),
);

export const logoutUser = implement("iam.logoutUser", (context) =>
  logOutEverywhere(context, context.params.id),
);

async function logOutEverywhere(
  { deps, store }: Pick<ActionContext<"iam.logoutAll">, "deps" | "store">,
  userId: string,
): Promise<Record<string, never>> {
  await store.inTransaction((tx) => endAccess(tx, userId, "logged_out"));
  deps.invalidateActorCache(userId);
  return {};
}
