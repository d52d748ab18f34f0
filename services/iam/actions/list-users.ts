import { implement } from "#shared/domain/implement";
import { canonicalEmail } from "#shared/formats/email";
import { findPage } from "#shared/mongo/find-page";
import { viewUser } from "../model.ts";
import { users } from "../repository.ts";

export const listUsers = implement("iam.listUsers", ({ params, store }) => {
  const filter =
    params.email === undefined ? {} : { email: canonicalEmail(params.email) };
  return findPage(users(store.db), filter, params, viewUser);
});
