import type { HandlersOf } from "#backbone";
import { forgetPerson } from "../forget.ts";

export const onUserDeleted = {
  "user.deleted": ({ payload }, tx, { registry }) =>
    forgetPerson(tx, payload.userId, registry),
} satisfies HandlersOf<"integrations">;
