/**
 * The background job for "forgot password". If the address has an account, the job publishes the event that causes the
 * reset e-mail.
 */
import { type JobKind, untilDone } from "#backbone";
import { newId } from "#backbone/basics";
import { findUserByEmail } from "../repository.ts";

export const RESET_JOB = "reset";

export const resetJob: JobKind<"iam", { email: string }> = {
  kind: RESET_JOB,
  whilePaused: "Nobody can reset a forgotten password.",
  async run({ data }, { store }) {
    const user = await findUserByEmail(store.db, data.email);
    if (!user) return async () => {};
    return async (tx) => {
      const resetId = newId();
      tx.publish(
        "password_reset.created",
        { resetId, userId: user._id },
        { aggregateId: resetId, aggregateVersion: 1 },
      );
    };
  },
  ...untilDone,
};
