import { implement } from "#shared/domain/implement";
import { TooManyTriesError } from "../../errors.ts";
import { countTry, resetLimit } from "../../sessions/attempt-limits.ts";
import { RESET } from "../reset.ts";

/** Does the same work for every address; a job checks later whether an account exists. */
export const forgotPassword = implement(
  "iam.forgotPassword",
  async ({ params, store, now }) => {
    const { email } = params;
    try {
      await countTry(store.db, resetLimit(email), now);
    } catch (error) {
      // Enough e-mails have been sent.
      if (error instanceof TooManyTriesError) return {};
      throw error;
    }
    await store.inTransaction((tx) =>
      tx.schedule({ kind: RESET, key: email, data: { email } }),
    );
    return {};
  },
);
