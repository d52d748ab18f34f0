import { later, NotFoundError, newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { OwnRoleError, StaffInvitedError } from "../../errors.ts";
import { findUser } from "../../repository.ts";
import {
  AGAIN_AFTER_MS,
  checkManages,
  checkMayInvite,
  STAFF_INVITATION_LIFE_MS,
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
    // Throws if an administrator names a building that does not exist.
    await call("residency.getBuilding", { id: buildingId });
    return store.inTransaction(async (tx) => {
      const invitations = staffInvitations(tx);
      const old = await invitations.findOne({ buildingId, email });
      if (old) checkMayInvite(actor, old);
      const left = old ? old.sentAt.getTime() + AGAIN_AFTER_MS - tx.now.getTime() : 0;
      if (left > 0) throw new StaffInvitedError(Math.ceil(left / 1000));
      const next: StaffInvitationDoc = {
        _id: old?._id ?? newId(),
        buildingId,
        email,
        role,
        invitedBy: actor.userId,
        sentAt: tx.now,
        expiresAt: later(tx.now, STAFF_INVITATION_LIFE_MS),
      };
      const { _id, ...fields } = next;
      await invitations.updateOne({ _id }, { $set: fields }, { upsert: true });
      const payload = { invitationId: _id, buildingId, locale, actorId: actor.userId };
      const about = { aggregateId: _id };
      if (role === "manager") tx.publish("manager_invitation.created", payload, about);
      else tx.publish("staff_invitation.created", { ...payload, role }, about);
      return viewStaffInvitation(next);
    });
  },
);

export const listStaffInvitations = implement(
  "iam.listStaffInvitations",
  async ({ params, actor, store, now }) => {
    const { id: buildingId, ...paging } = params;
    checkManages(actor, buildingId);
    return findPage(
      staffInvitations(store.db),
      { buildingId, expiresAt: { $gt: now } },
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
      const found = await invitations.findOne({ _id, buildingId });
      if (!found) throw new NotFoundError("The invitation");
      checkMayInvite(actor, found);
      await invitations.deleteOne({ _id });
    });
    return {};
  },
);

export const staffInvitation = implement(
  "iam.staffInvitation",
  async ({ params, store, now }) => {
    const open = { _id: params.id, expiresAt: { $gt: now } };
    const doc = await staffInvitations(store.db).findOne(open);
    return { invitation: doc && viewStaffInvitation(doc) };
  },
);
