import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { viewUser } from "../model.ts";
import { findUser } from "../repository.ts";

export const getUser = implement("iam.getUser", async ({ params, store }) => {
  const user = await findUser(store.db, params.id);
  if (!user) throw new NotFoundError("The user");
  return viewUser(user);
});
