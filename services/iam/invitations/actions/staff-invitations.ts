import { later, NotFoundError, newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { OwnRoleError, StaffInvitedError } from "../../errors.ts";
import { findUser } from "../../repository.ts";
import {
  checkManages,
  checkMayInvite,
  MIN_RESEND_INTERVAL_MS,
  STAFF_INVITATION_TTL_MS,
  type StaffInvitationDoc,
  staffInvitations,
  viewStaffInvitation,
} from "../staff-invitations.ts";

export const inviteStaff = implement(
  "iam.inviteStaff",
  async ({ params, actor, call, store }) => {
    const { id: buildingId, email, role, locale = null } = params;
    checkManages(actor, buildingId);
    checkMayInvite(actor, { role, buildingId });
    if ((await findUser(store.db, actor.userId))?.email === email)
      throw new OwnRoleError();
    // Checks that the building exists, because an administrator passes the permission checks for any building id.
    await call("residency.getBuilding", { id: buildingId });
    return store.inTransaction(async (tx) => {
      const invitations = staffInvitations(tx);
      const previous = await invitations.findOne({ buildingId, email });
      if (previous) checkMayInvite(actor, previous);
      const remainingWaitMs =
        previous && !previous.isLapsed
          ? previous.sentAt.getTime() + MIN_RESEND_INTERVAL_MS - tx.now.getTime()
          : 0;
      if (remainingWaitMs > 0)
        throw new StaffInvitedError(Math.ceil(remainingWaitMs / 1000));
      const invitation: StaffInvitationDoc = {
        _id: previous?._id ?? newId(),
        buildingId,
        email,
        role,
        invitedBy: actor.userId,
        sentAt: tx.now,
        isLapsed: false,
        expiresAt: later(tx.now, STAFF_INVITATION_TTL_MS),
      };
      const { _id, ...fields } = invitation;
      await invitations.updateOne({ _id }, { $set: fields }, { upsert: true });
      const payload = { invitationId: _id, buildingId, locale, actorId: actor.userId };
      const publishOptions = { aggregateId: _id };
      if (role === "manager")
        tx.publish("manager_invitation.created", payload, publishOptions);
      else tx.publish("staff_invitation.created", { ...payload, role }, publishOptions);
      return viewStaffInvitation(invitation);
    });
  },
);

export const listStaffInvitations = implement(
  "iam.listStaffInvitations",
  async ({ params, actor, store, now }) => {
    const { id: buildingId, withLapsed, ...paging } = params;
    checkManages(actor, buildingId);
    return findPage(
      staffInvitations(store.db),
      {
        buildingId,
        expiresAt: { $gt: now },
        ...(!withLapsed && { isLapsed: { $ne: true } }),
      },
      paging,
      viewStaffInvitation,
    );
  },
);

export const withdrawStaffInvitation = implement(
  "iam.withdrawStaffInvitation",
  async ({ params, actor, store }) => {
    const { id: buildingId, invitationId: _id } = params;
    checkManages(actor, buildingId);
    await store.inTransaction(async (tx) => {
      const invitations = staffInvitations(tx);
      const invitation = await invitations.findOne({ _id, buildingId });
      if (!invitation) throw new NotFoundError("The invitation");
      checkMayInvite(actor, invitation);
      await invitations.deleteOne({ _id });
    });
    return {};
  },
);

export const staffInvitation = implement(
  "iam.staffInvitation",
  async ({ params, store, now }) => {
    const unexpiredFilter = { _id: params.id, expiresAt: { $gt: now } };
    const doc = await staffInvitations(store.db).findOne(unexpiredFilter);
    return { invitation: doc && viewStaffInvitation(doc) };
  },
);
