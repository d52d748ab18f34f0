import type { HandlersOf, Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { findBuilding, managersOf, putResident } from "../directory/directory.ts";
import { notify } from "../planning/notify.ts";
import { namesOf } from "../repository.ts";
import { withdrawOffer } from "../withdrawal/flat-offers.ts";
import { rightsEnded } from "../withdrawal/withdraw.ts";

const about = (residencyId: string) => ({ type: "residency", id: residencyId }) as const;

type Claim = Pick<
  PayloadOf<"residency.created">,
  "residencyId" | "userId" | "buildingId" | "unitName"
>;

async function askManagers(
  event: { eventId: string; payload: Claim },
  tx: Tx<"notifications">,
): Promise<void> {
  const { residencyId, userId, buildingId, unitName = null } = event.payload;
  await notify(tx, event, {
    to: await managersOf(tx, buildingId),
    template: "claim_to_decide",
    variables: { name: (await namesOf(tx, [userId]))(userId), unit: unitName },
    subject: about(residencyId),
    namedId: userId,
  });
}

export const onResident = {
  /** Claims without a code or contact need a manager's decision. */
  "residency.created": async (event, tx) => {
    const { residencyId, userId, buildingId, unitId, status, version } = event.payload;
    if (status !== "pending") return;
    const waiting = { verified: false, pending: true, version };
    await putResident(tx, { _id: residencyId, userId, buildingId, unitId, ...waiting });
    await withdrawOffer(tx, event.payload);
    await askManagers(event, tx);
  },
  "residency.waiting": askManagers,
  "contact.login_deleted": async (event, tx, { deps }) => {
    const { buildingId, unitName: unit, residencyId } = event.payload;
    await notify(tx, event, {
      to: await managersOf(tx, buildingId),
      template: "login_deleted",
      variables: { unit, withoutFees: !deps.hasBilling },
      subject: residencyId ? about(residencyId) : { type: "building", id: buildingId },
    });
  },
  "resident.verified": async (event, tx) => {
    const { residencyId, userId, buildingId, unitId, unitName, version } = event.payload;
    await putResident(tx, {
      _id: residencyId,
      userId,
      buildingId,
      unitId,
      verified: true,
      since: event.timestamp,
      pending: false,
      version,
    });
    await withdrawOffer(tx, event.payload);
    const building = (await findBuilding(tx, buildingId))?.name ?? null;
    await notify(tx, event, {
      to: [userId],
      template: "resident_verified",
      variables: { building, unit: unitName ?? null },
      subject: about(residencyId),
    });
  },
  /** The person no longer receives notifications of the building. */
  "resident.unverified": async (event, tx) => {
    const { residencyId, userId, buildingId, unitId, version, ...end } = event.payload;
    const put = await putResident(tx, {
      _id: residencyId,
      userId,
      buildingId,
      unitId,
      verified: false,
      pending: false,
      version,
    });
    await rightsEnded(tx, { userId });
    if (end.isContinued) return;
    // They have withdrawn their claim, and never moved in.
    if (end.reason === "ended" && put?.before?.pending) return;
    await notify(tx, event, {
      to: [userId],
      template: "resident_unverified",
      variables: {
        unit: end.unitName ?? null,
        reason: end.reason,
        explanation: end.explanation ?? null,
        stays: end.stays ?? false,
      },
      subject: about(residencyId),
    });
  },
} satisfies HandlersOf<"notifications">;
