import type { HandlersOf } from "#backbone";
import { forgetInBills } from "../bills/repository.ts";
import { onForgotten } from "../on-paid.ts";
import { forgetPayer } from "../payments/forget.ts";

export const onUserDeleted = {
  /** Amounts are kept for accounting, but unlinked from the person. */
  "user.deleted": async ({ payload: { userId } }, tx) => {
    await forgetPayer(tx, userId);
    await forgetInBills(tx, userId);
    await onForgotten(tx, userId);
  },
} satisfies HandlersOf<"billing">;
