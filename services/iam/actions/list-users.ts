import { implement } from "#shared/domain/implement";
import { toSubstringPattern } from "#shared/flow/substring-pattern";
import { canonicalEmail } from "#shared/formats/email";
import { findPage } from "#shared/mongo/find-page";
import { viewUser } from "../model.ts";
import { users } from "../repository.ts";

export const listUsers = implement("iam.listUsers", ({ params, store }) => {
  const { email, q } = params;
  const filter = {
    ...(email !== undefined && { email: canonicalEmail(email) }),
    ...(q !== undefined && {
      $or: [{ displayName: toSubstringPattern(q) }, { email: toSubstringPattern(q) }],
    }),
  };
  return findPage(users(store.db), filter, params, viewUser);
});
