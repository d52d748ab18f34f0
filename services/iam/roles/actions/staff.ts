import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { OwnRoleError } from "../../errors.ts";
import { checkManages, loadManagedUser } from "../../invitations/staff-invitations.ts";
import { buildRoleGrant, type UserDoc } from "../../model.ts";
import { users } from "../../repository.ts";
import { appoint, dismiss } from "../appointments.ts";

const viewMember = (buildingId: string) => (user: UserDoc) => ({
  userId: user._id,
  displayName: user.displayName,
  email: user.emailVerifiedAt ? user.email : null,
  roles: user.roles
    .filter((grant) => grant.buildingId === buildingId)
    .map(({ role }) => role),
});

export const listStaff = implement("iam.listStaff", async ({ params, actor, store }) => {
  const { id, ...paging } = params;
  checkManages(actor, id);
  return findPage(users(store.db), { "roles.buildingId": id }, paging, viewMember(id));
});

export const appointStaff = implement(
  "iam.appointStaff",
  async ({ params, actor, store, deps }) => {
    const { id, userId, role } = params;
    checkManages(actor, id);
    if (userId === actor.userId) throw new OwnRoleError();
    return store.inTransaction(async (tx) => {
      await loadManagedUser(tx, actor, userId);
      await appoint(tx, deps, userId, {
        grant: buildRoleGrant(role, id),
        actorId: actor.userId,
      });
      return viewMember(id)(await loadManagedUser(tx, actor, userId));
    });
  },
);

export const dismissStaff = implement(
  "iam.dismissStaff",
  async ({ params, actor, store, deps }) => {
    const { id, userId } = params;
    checkManages(actor, id);
    if (userId === actor.userId) throw new OwnRoleError();
    await store.inTransaction(async (tx) => {
      const revoke = (role: "staff" | "provider") =>
        dismiss(tx, deps, userId, {
          grant: buildRoleGrant(role, id),
          actorId: actor.userId,
        });
      const wasStaff = await revoke("staff");
      const wasProvider = await revoke("provider");
      if (!wasStaff && !wasProvider) throw new NotFoundError("The member of staff");
    });
    return {};
  },
);
