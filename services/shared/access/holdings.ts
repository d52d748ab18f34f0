/**
 * Ends what a person holds in a building, such as a booking or an API key, when their last reason for it has ended. Each
 * service lists its kinds of holdings once, for both its event handler and the preview of a leaving.
 */
import type { Call, IncomingEvent, Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import type { DbOrTx } from "#shared/mongo/collection";
import type { HoldingKind, Need } from "./holdings-contract.ts";
import { can, isResidentOf, type Membership, type RoleGrant } from "./rights.ts";

/** The reasons that a person has for access: their roles, and the units in which they live. */
export interface Reasons {
  roles: RoleGrant[];
  memberships: Pick<Membership, "buildingId" | "unitId">[];
}

export const meetsNeed = (reasons: Reasons, need: Need, buildingId: string): boolean =>
  need === "home" ? isResidentOf(reasons, buildingId) : can(reasons, need, buildingId);

export interface HeldItem {
  id: string;
  userId: string;
  buildingId: string;
  /** Managers read the title, so a private item has none. */
  title?: string;
  at?: Date | null | undefined;
}

/** Says who has lost a reason, in which building (null for all), and through whom. */
interface Loss {
  userId: string;
  buildingId: string | null;
  actorId: string;
  lostAt: Date;
  /** The unit that the person has left, if the reason was a residency. */
  leftUnitId?: string;
}

export interface Holder extends Loss {
  buildingId: string;
  /** The units of the building in which the person lives now. */
  unitIds: string[];
}

export interface Holding<S extends string> {
  /** The name under which the preview shows the items, or null if it doesn't show them. */
  kind: HoldingKind | null;
  need: Need;
  list(source: DbOrTx, userIds: string[], now: Date): Promise<HeldItem[]>;
  /** Runs if the person has items in the building, and does not meet the need. */
  end?(tx: Tx<S>, holder: Holder): Promise<unknown>;
  /** Runs if the person still meets the need, for example to let the items follow a move to another unit. */
  keep?(tx: Tx<S>, holder: Holder): Promise<unknown>;
}

/** @returns null if the account is deleted */
async function loadReasons(
  call: Call,
  userId: string,
  buildingId: string,
): Promise<Reasons | null> {
  const [{ roles }, { unitIds }] = await Promise.all([
    call("iam.rolesOf", { userId }),
    call("residency.homes", { userId, buildingId }),
  ]);
  return (
    roles && { roles, memberships: unitIds.map((unitId) => ({ buildingId, unitId })) }
  );
}

/**
 * Ends the person's holdings for which no reason is left. It asks for the reasons that the person has now, so a late or
 * repeated call does no harm. A deleted account is left to the handlers of `user.deleted`.
 */
export async function reviewHoldings<S extends string>(
  tx: Tx<S>,
  call: Call,
  holdings: readonly Holding<S>[],
  loss: Loss,
): Promise<void> {
  const reasonsByBuilding = new Map<string, Reasons | null>();
  for (const holding of holdings) {
    const items = await holding.list(tx, [loss.userId], tx.now);
    for (const buildingId of new Set(items.map((item) => item.buildingId))) {
      if (buildingId !== (loss.buildingId ?? buildingId)) continue;
      const reasons =
        reasonsByBuilding.get(buildingId) ??
        (await loadReasons(call, loss.userId, buildingId));
      if (!reasons) return;
      reasonsByBuilding.set(buildingId, reasons);
      const unitIds = reasons.memberships.map(({ unitId }) => unitId);
      const step = meetsNeed(reasons, holding.need, buildingId) ? "keep" : "end";
      await holding[step]?.(tx, { ...loss, buildingId, unitIds });
    }
  }
}

type LeavingEventName = "resident.unverified" | "user.role_changed";

/** A granted role is no loss, and neither is a rejected request to join, because it has given no access. */
const isLoss = (payload: PayloadOf<LeavingEventName>): boolean =>
  "change" in payload ? payload.change === "revoked" : payload.reason !== "rejected";

/**
 * Creates the handler for both events that report the end of a reason. Every way of leaving publishes one of them, so no
 * service needs to know these ways.
 */
export const createLeavingHandler = <S extends string>(
  holdings: readonly Holding<S>[],
) => ({
  async handle(
    { payload, timestamp: lostAt }: IncomingEvent<LeavingEventName>,
    tx: Tx<S>,
    { call }: { call: Call },
  ): Promise<void> {
    if (!isLoss(payload)) return;
    const { userId, buildingId, actorId } = payload;
    const unit = "unitId" in payload && { leftUnitId: payload.unitId };
    await reviewHoldings(tx, call, holdings, {
      userId,
      buildingId,
      actorId,
      lostAt,
      ...unit,
    });
  },
  batch: false as const,
});

/** Implements a service's action `listHoldings`. */
export const createHoldingsLister =
  <S extends string>(holdings: readonly Holding<S>[]) =>
  async ({
    params,
    store,
  }: {
    params: { userIds: string[]; at: string };
    store: { db: DbOrTx };
  }) => {
    const lists = await Promise.all(
      holdings.map(async ({ kind, need, list }) =>
        kind === null
          ? []
          : (await list(store.db, params.userIds, new Date(params.at))).map(
              ({ at, ...item }) => ({
                ...item,
                kind,
                need,
                ...(at && { at: at.toISOString() }),
              }),
            ),
      ),
    );
    return { items: lists.flat() };
  };
