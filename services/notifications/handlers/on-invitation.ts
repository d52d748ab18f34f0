/** Sends invitations, and notifies people of a flat that they are offered to join or will move into. */
import type { BatchHandler, Handle, HandlersOf, Tx } from "#backbone";
import { later } from "#backbone/basics";
import type { PayloadOf } from "#shared/contract";
import { SHORT_LINGER } from "#shared/flow/lingering";
import { findBuilding, findManagers } from "../directory/directory.ts";
import { buildInvitationJob } from "../letters/invitation.ts";
import { notify } from "../planning/notify.ts";
import { findPerson } from "../repository.ts";
import {
  hasResidency,
  OFFER_DELAY_MS,
  withdrawOffer,
} from "../withdrawal/flat-offers.ts";

/**
 * Returns the language that the manager chose for the invitation, or else the manager's own language. The invited
 * person's language is unknown.
 */
const findInvitationLocale = async (
  tx: Tx<"notifications">,
  locale: string | null,
  actorId: string,
): Promise<string> => locale ?? (await findPerson(tx, actorId))?.locale ?? "en";

const inviteStaffOrManager: Handle<
  "staff_invitation.created" | "manager_invitation.created",
  "notifications"
> = async (event, tx) => {
  const { invitationId, buildingId, locale, actorId } = event.payload;
  const buildingDoc = await findBuilding(tx, buildingId);
  const workplace = {
    building: buildingDoc?.name ?? "",
    timeZone: buildingDoc?.timeZone ?? "UTC",
  };
  const { eventId } = event;
  await tx.schedule(
    buildInvitationJob({
      eventId,
      invitationId,
      locale: await findInvitationLocale(tx, locale, actorId),
      work: workplace,
    }),
  );
};

/**
 * Schedules the invitation e-mails of many events at once. A manager may invite a whole building, and handling these
 * events one by one would delay an emergency that waits behind them in the queue.
 */
const inviteResidents: BatchHandler<"invitation.created", "notifications"> = {
  ...SHORT_LINGER,
  async handleAll(batchItems) {
    const [{ tx }] = batchItems;
    const locales = new Map<string, string>();
    for (const actorId of new Set(batchItems.map(({ event }) => event.payload.actorId)))
      locales.set(actorId, await findInvitationLocale(tx, null, actorId));
    await tx.schedule(
      ...batchItems.map(({ event: { eventId, payload }, tx: { cause } }) => ({
        ...buildInvitationJob({
          eventId,
          invitationId: payload.invitationId,
          locale: payload.locale ?? locales.get(payload.actorId) ?? "en",
        }),
        cause,
      })),
    );
  },
};

/**
 * Tells the remaining managers whom they must invite again.
 * @param units the affected units, or null for an invitation to the staff
 */
async function notifyOfLapse(
  event: { eventId: string; payload: PayloadOf<"staff_invitation.lapsed"> },
  tx: Tx<"notifications">,
  units: string | null,
): Promise<void> {
  const { buildingId, formerManagerId } = event.payload;
  await notify(tx, event, {
    to: await findManagers(tx, buildingId),
    except: formerManagerId,
    template: "invitations_lapsed",
    variables: {
      building: (await findBuilding(tx, buildingId))?.name ?? "",
      units,
    },
    subject: { type: "building", id: buildingId },
  });
}

export const onInvitation = {
  "invitation.lapsed": (event, tx) => {
    const { unitNames, unitCount } = event.payload;
    const rest = unitCount > unitNames.length ? ", …" : "";
    return notifyOfLapse(event, tx, unitNames.join(", ") + rest);
  },
  "staff_invitation.lapsed": (event, tx) => notifyOfLapse(event, tx, null),
  "invitation.created": inviteResidents,
  "staff_invitation.created": inviteStaffOrManager,
  "manager_invitation.created": inviteStaffOrManager,
  "residency.offered": async (event, tx) => {
    const { userId, unitId, unitName: unit, buildingId } = event.payload;
    if (await hasResidency(tx, userId, unitId)) return;
    const building = (await findBuilding(tx, buildingId))?.name ?? "";
    await notify(tx, event, {
      notBefore: later(tx.now, OFFER_DELAY_MS),
      to: [userId],
      template: "residency_offered",
      variables: { unit, building },
      subject: { type: "unit", id: unitId },
    });
  },
  "residency.planned": async (event, tx) => {
    const { residencyId, userId, buildingId, from } = event.payload;
    await withdrawOffer(tx, event.payload);
    const building = (await findBuilding(tx, buildingId))?.name ?? "";
    await notify(tx, event, {
      to: [userId],
      template: "residency_planned",
      variables: { building, from },
      subject: { type: "residency", id: residencyId },
    });
  },
} satisfies HandlersOf<"notifications">;
