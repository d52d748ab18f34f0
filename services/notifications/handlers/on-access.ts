/** Handles events that notify nobody, but after which a user may no longer read something that they were notified of. */
import type { HandlersOf, IncomingEvent, Tx } from "#backbone";
import { scheduleAccessChecks } from "../withdrawal/withdraw.ts";

const recheckDocumentAccess = (
  { payload }: IncomingEvent<"document.updated" | "document.deleted">,
  tx: Tx<"notifications">,
): Promise<void> =>
  scheduleAccessChecks(tx, { subject: { type: "document", id: payload.documentId } });

export const onAccess = {
  "payer_account.unlinked": ({ payload: { userId } }, tx) =>
    scheduleAccessChecks(tx, { userId }),
  /**
   * The user may have changed from owner to tenant, and tenants may read less than owners. So this checks whether the
   * user may still read what their notifications are about.
   */
  "residency.updated": {
    when: ({ relation, status }) => relation !== "owner" && status === "verified",
    handle: ({ payload: { userId } }, tx) => scheduleAccessChecks(tx, { userId }),
  },
  "document.updated": {
    when: ({ audience }) => audience !== "residents",
    handle: recheckDocumentAccess,
  },
  "document.deleted": recheckDocumentAccess,
} satisfies HandlersOf<"notifications">;
