import type { HandlersOf, Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { findBuilding, findManagers, putResident } from "../directory/directory.ts";
import { notify } from "../planning/notify.ts";
import { loadNameLookup } from "../repository.ts";
import { withdrawOffer } from "../withdrawal/flat-offers.ts";
import { withdrawRequest } from "../withdrawal/requests.ts";
import { scheduleAccessChecks } from "../withdrawal/withdraw.ts";

const toSubject = (residencyId: string) =>
  ({ type: "residency", id: residencyId }) as const;

type ResidencyClaim = Pick<
  PayloadOf<"residency.created">,
  "residencyId" | "userId" | "buildingId" | "unitName"
>;

async function askManagersToVerify(
  event: { eventId: string; payload: ResidencyClaim },
  tx: Tx<"notifications">,
): Promise<void> {
  const { residencyId, userId, buildingId, unitName = null } = event.payload;
  await notify(tx, event, {
    to: await findManagers(tx, buildingId),
    template: "claim_to_decide",
    variables: { name: (await loadNameLookup(tx, [userId]))(userId), unit: unitName },
    subject: toSubject(residencyId),
    namedId: userId,
  });
}

export const onResident = {
  /** Asks the managers to verify a new residency, unless a code or the contact list has already verified it. */
  "residency.created": async (event, tx) => {
    const { residencyId, userId, buildingId, unitId, status, version } = event.payload;
    if (status !== "pending") return;
    const pendingFields = { verified: false, pending: true, version };
    const isCurrent = await putResident(tx, {
      _id: residencyId,
      userId,
      buildingId,
      unitId,
      ...pendingFields,
    });
    await withdrawOffer(tx, event.payload);
    if (isCurrent) await askManagersToVerify(event, tx);
  },
  "residency.waiting": askManagersToVerify,
  "partner_request.created": async (event, tx) => {
    const { residencyId, userId, buildingId, unitName: unit } = event.payload;
    await notify(tx, event, {
      to: await findManagers(tx, buildingId),
      template: "partner_to_decide",
      variables: { name: (await loadNameLookup(tx, [userId]))(userId), unit },
      subject: toSubject(residencyId),
      namedId: userId,
    });
  },
  "partner_request.closed": async (event, tx) => {
    const { residencyId, userId, outcome, partnerName = null, actorId } = event.payload;
    if (outcome === "withdrawn")
      await withdrawRequest(tx, "partner_to_decide", event.payload);
    await notify(tx, event, {
      to: [userId],
      except: actorId,
      template: "partner_decided",
      variables: { status: outcome, name: partnerName },
      subject: toSubject(residencyId),
    });
  },
  "contact.login_deleted": async (event, tx, { deps }) => {
    const { buildingId, unitName: unit, residencyId } = event.payload;
    await notify(tx, event, {
      to: await findManagers(tx, buildingId),
      template: "login_deleted",
      variables: { unit, withoutFees: !deps.hasBilling },
      subject: residencyId
        ? toSubject(residencyId)
        : { type: "building", id: buildingId },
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
      subject: toSubject(residencyId),
    });
  },
  /**
   * Records that the residency has ended, so that it no longer makes the person a recipient of the building's
   * notifications. The person is normally told why it ended.
   */
  "resident.unverified": async (event, tx) => {
    const { residencyId, userId, buildingId, unitId, version, ...endDetails } =
      event.payload;
    const result = await putResident(tx, {
      _id: residencyId,
      userId,
      buildingId,
      unitId,
      verified: false,
      pending: false,
      version,
    });
    await scheduleAccessChecks(tx, { userId });
    await withdrawRequest(tx, "partner_to_decide", event.payload);
    if (endDetails.isContinued) return;
    // The person withdrew their own unverified claim and never moved in, so no notification is needed.
    if (endDetails.reason === "ended" && result?.before?.pending)
      return withdrawRequest(tx, "claim_to_decide", event.payload);
    await notify(tx, event, {
      to: [userId],
      template: "resident_unverified",
      variables: {
        unit: endDetails.unitName ?? null,
        reason: endDetails.reason,
        explanation: endDetails.explanation ?? null,
        stays: endDetails.stays ?? false,
      },
      subject: toSubject(residencyId),
    });
  },
} satisfies HandlersOf<"notifications">;
