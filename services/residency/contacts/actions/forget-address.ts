import { newId } from "#backbone/basics";
import { blankAnswersWith } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { eraseAddress, eraseLogin } from "../erase-login.ts";

/** Only iam knows which name and address the deleted account had; the event contains just the id. */
export const forgetAddress = implement(
  "residency.forgetAddress",
  ({ params: { email, account }, store }) =>
    store.inTransaction(async (tx) => {
      if (account) await eraseLogin(tx, account.userId, { ...account, email });
      await eraseAddress(tx, email);
      // Stored answers about anybody may contain the address.
      await blankAnswersWith(tx, newId(), [email]);
      return {};
    }),
);
