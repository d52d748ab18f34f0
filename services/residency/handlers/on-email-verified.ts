import type { HandlersOf } from "#backbone";
import { offerUnitsToUser } from "../contacts/offers.ts";

export const onEmailVerified = {
  /**
   * Offers the user the units whose contact list has their address. The event doesn't contain the address, so the
   * handler asks the iam service for it.
   */
  "user.email_verified": {
    handle: async ({ payload: { userId } }, tx, { call }) => {
      const { email } = await call("iam.userExists", { userId });
      if (email !== null) await offerUnitsToUser(tx, userId, email);
    },
    batch: false,
  },
} satisfies HandlersOf<"residency">;
