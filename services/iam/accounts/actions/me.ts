import { NotFoundError } from "#backbone/basics";
import { checkSessionConfirmed } from "#shared/access/confirmed-session";
import { implement } from "#shared/domain/implement";
import { compileCheckChanged } from "#shared/domain/or-stored";
import { checkPhone } from "#shared/formats/phone";
import { iam } from "../../contract.ts";
import { SessionEndedError } from "../../errors.ts";
import { publishUpdated } from "../../events.ts";
import { viewUser } from "../../model.ts";
import { changeUser, findUser } from "../../repository.ts";
import { deleteAccount } from "../delete-account.ts";

export const getMe = implement("iam.getMe", async ({ actor, store, now }) => {
  const user = await findUser(store.db, actor.userId);
  if (!user) throw new NotFoundError("The account");
  const change = user.emailChange;
  if (!change || change.expiresAt <= now) return viewUser(user);
  const { email, confirmed, expiresAt } = change;
  return {
    ...viewUser(user),
    pendingEmailChange: { email, confirmed, expiresAt: expiresAt.toISOString() },
  };
});

const checkChanged = compileCheckChanged(iam.actions.updateMe.params);

export const updateMe = implement(
  "iam.updateMe",
  async ({ params, actor, ifMatch, store }) => {
    await checkChanged(params, () => findUser(store.db, actor.userId));
    if (params.phone) await checkPhone(params.phone);
    return store.inTransaction(async (tx) => {
      const user = await changeUser(tx, actor.userId, () => params, ifMatch);
      publishUpdated(tx, user, params);
      return viewUser(user);
    });
  },
);

export const deleteMe = implement(
  "iam.deleteMe",
  async ({ deps: { invalidateActorCache }, actor, store, registry }) => {
    checkSessionConfirmed(actor);
    const { userId } = actor;
    await store.inTransaction(async (tx) => {
      if (!(await deleteAccount(tx, registry, userId, "owner")))
        throw new SessionEndedError();
    });
    invalidateActorCache(userId);
    return {};
  },
);

export const deleteUser = implement(
  "iam.deleteUser",
  async ({ deps: { invalidateActorCache }, params: { id }, actor, store, registry }) => {
    checkSessionConfirmed(actor);
    await store.inTransaction(async (tx) => {
      if (!(await deleteAccount(tx, registry, id, "administrator")))
        throw new NotFoundError("The user");
    });
    invalidateActorCache(id);
    return {};
  },
);
