import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { SessionEndedError } from "../../errors.ts";
import { deleteAccount } from "../delete-account.ts";

export const deleteMe = implement(
  "iam.deleteMe",
  async ({ deps: { sessionChanged }, actor, store, registry }) => {
    const { userId } = actor;
    await store.inTransaction(async (tx) => {
      if (!(await deleteAccount(tx, registry, userId))) throw new SessionEndedError();
    });
    sessionChanged(userId);
    return {};
  },
);

export const deleteUser = implement(
  "iam.deleteUser",
  async ({ deps: { sessionChanged }, params: { id }, store, registry }) => {
    await store.inTransaction(async (tx) => {
      if (!(await deleteAccount(tx, registry, id))) throw new NotFoundError("The user");
    });
    sessionChanged(id);
    return {};
  },
);
