import type { HandlersOf } from "#backbone";
import { offerAll } from "../contacts/offers.ts";

export const onEmailVerified = {
  /** The event contains no address, so iam is asked for it. */
  "user.email_verified": {
    handle: async ({ payload: { userId } }, tx, { call }) => {
      const { email } = await call("iam.userExists", { userId });
      if (email !== null) await offerAll(tx, userId, email);
    },
    batch: false,
  },
} satisfies HandlersOf<"residency">;
