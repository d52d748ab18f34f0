/** Notifies people about invitations and offered flats. */
import type { BatchHandler, Handle, HandlersOf, Tx } from "#backbone";
import { later } from "#backbone/basics";
import { SHORT_LINGER } from "#shared/flow/lingering";
import { findBuilding } from "../directory/directory.ts";
import { invitationJob } from "../letters/invitation.ts";
import { notify } from "../planning/notify.ts";
import { findPerson } from "../repository.ts";
import { hasClaimed, OFFER_WAITS_MS, withdrawOffer } from "../withdrawal/flat-offers.ts";

/** The language chosen by the manager, or the manager's own, because that of the invited person is unknown. */
const localeFor = async (
  tx: Tx<"notifications">,
  locale: string | null,
  actorId: string,
): Promise<string> => locale ?? (await findPerson(tx, actorId))?.locale ?? "en";

const inviteToWork: Handle<
  "staff_invitation.created" | "manager_invitation.created",
  "notifications"
> = async (event, tx) => {
  const { invitationId, buildingId, locale, actorId } = event.payload;
  const known = await findBuilding(tx, buildingId);
  const work = { building: known?.name ?? "", timeZone: known?.timeZone ?? "UTC" };
  const { eventId } = event;
  await tx.schedule(
    invitationJob({
      eventId,
      invitationId,
      locale: await localeFor(tx, locale, actorId),
      work,
    }),
  );
};

/** A whole building is invited at once. In batches its events leave the queue soon, where an emergency may wait behind them. */
const inviteResidents: BatchHandler<"invitation.created", "notifications"> = {
  ...SHORT_LINGER,
  async handleAll(arrivals) {
    const [{ tx }] = arrivals;
    const locales = new Map<string, string>();
    for (const actorId of new Set(arrivals.map(({ event }) => event.payload.actorId)))
      locales.set(actorId, await localeFor(tx, null, actorId));
    await tx.schedule(
      ...arrivals.map(({ event: { eventId, payload }, tx: { cause } }) => ({
        ...invitationJob({
          eventId,
          invitationId: payload.invitationId,
          locale: payload.locale ?? locales.get(payload.actorId) ?? "en",
        }),
        cause,
      })),
    );
  },
};

export const onInvitation = {
  "invitation.created": inviteResidents,
  "staff_invitation.created": inviteToWork,
  "manager_invitation.created": inviteToWork,
  "residency.offered": async (event, tx) => {
    const { userId, unitId, unitName: unit, buildingId } = event.payload;
    if (await hasClaimed(tx, userId, unitId)) return;
    const building = (await findBuilding(tx, buildingId))?.name ?? "";
    await notify(tx, event, {
      notBefore: later(tx.now, OFFER_WAITS_MS),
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
