/**
 * Actions with which a manager verifies, rejects, suspends, admits or dismisses a provider in the manager's buildings.
 */

import { NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { changeProvider } from "../providers/change.ts";
import {
  admit,
  canManageProvider,
  dismiss,
  reject,
  suspend,
  verify,
} from "../providers/model.ts";

export const verifyProvider = implement("marketplace.verifyProvider", (context) =>
  changeProvider(
    context,
    (provider, now) => verify(provider, context.actor, now),
    canManageProvider,
  ),
);

export const rejectProvider = implement("marketplace.rejectProvider", (context) => {
  const { actor, params } = context;
  return changeProvider(
    context,
    (provider, now) => reject(provider, actor, params.reason, now),
    canManageProvider,
  );
});

export const suspendProvider = implement("marketplace.suspendProvider", (context) => {
  const { actor, params } = context;
  return changeProvider(
    context,
    (provider, now) => suspend(provider, actor, params.reason, now),
    canManageProvider,
  );
});

export const admitProvider = implement("marketplace.admitProvider", async (context) => {
  const { actor, params } = context;
  if (!isManagerOf(actor, params.buildingId)) throw new NotFoundError("The building");
  return changeProvider(
    context,
    (provider, now) => admit(provider, params.buildingId, actor, now),
    canManageProvider,
  );
});

export const dismissProvider = implement(
  "marketplace.dismissProvider",
  async (context) => {
    const { actor, params } = context;
    if (!isManagerOf(actor, params.buildingId)) throw new NotFoundError("The building");
    return changeProvider(
      context,
      (provider, now) => dismiss(provider, params.buildingId, now),
      canManageProvider,
    );
  },
);
