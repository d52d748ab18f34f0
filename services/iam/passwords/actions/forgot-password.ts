import { countAttempt } from "#shared/access/attempt-limits";
import { implement } from "#shared/domain/implement";
import { TooManyTriesError } from "../../errors.ts";
import { resetLimit } from "../../sessions/limits.ts";
import { RESET_JOB } from "../reset.ts";

/**
 * Schedules the e-mail for a password reset. Only the background job checks whether the account exists, so the response
 * and its timing are the same for every address.
 */
export const forgotPassword = implement(
  "iam.forgotPassword",
  async ({ params, store, now }) => {
    const { email } = params;
    try {
      await countAttempt(store.db, resetLimit(email), now);
    } catch (error) {
      // This address has reached its limit of reset e-mails, so send no more, but respond as usual.
      if (error instanceof TooManyTriesError) return {};
      throw error;
    }
    await store.inTransaction((tx) =>
      tx.schedule({ kind: RESET_JOB, key: email, data: { email } }),
    );
    return {};
  },
);
