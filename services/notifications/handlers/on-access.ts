/** Events that can end a right, and are no reason to notify anybody. */
import type { HandlersOf, IncomingEvent, Tx } from "#backbone";
import { rightsEnded } from "../withdrawal/withdraw.ts";

const checkDocument = (
  { payload }: IncomingEvent<"document.updated" | "document.deleted">,
  tx: Tx<"notifications">,
): Promise<void> =>
  rightsEnded(tx, { subject: { type: "document", id: payload.documentId } });

export const onAccess = {
  "payer_account.unlinked": ({ payload: { userId } }, tx) => rightsEnded(tx, { userId }),
  /** An owner may have become a tenant. */
  "residency.updated": {
    when: ({ relation, status }) => relation !== "owner" && status === "verified",
    handle: ({ payload: { userId } }, tx) => rightsEnded(tx, { userId }),
  },
  "document.updated": {
    when: ({ audience }) => audience !== "residents",
    handle: checkDocument,
  },
  "document.deleted": checkDocument,
} satisfies HandlersOf<"notifications">;
