import { newId } from "#backbone/basics";
import { blankAnswersWith } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { eraseAddress, eraseDeletedUser } from "../erase-login.ts";

/**
 * Erases a deleted account's e-mail address from the contact lists. The iam service calls this action with the address
 * and the name, because the event `user.deleted` contains neither.
 */
export const forgetAddress = implement(
  "residency.forgetAddress",
  ({ params: { email, account }, store }) =>
    store.inTransaction(async (tx) => {
      if (account) await eraseDeletedUser(tx, account.userId, { ...account, email });
      await eraseAddress(tx, email);
      // Responses are stored so that retried requests get the same result. This erases the stored responses that
      // contain the address.
      await blankAnswersWith(tx, newId(), [email]);
      return {};
    }),
);
