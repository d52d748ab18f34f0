import type { Tx } from "#backbone";
import { notifications } from "../repository.ts";
import { withdraw } from "./withdraw.ts";

/**
 * Hides the notifications that ask managers to decide about a request to join or for a partner, which no longer exists.
 * Without `residencyId`, it hides those of all the person's flats.
 */
export async function withdrawRequest(
  tx: Tx<"notifications">,
  template: "claim_to_decide" | "partner_to_decide",
  { userId, residencyId }: { userId: string; residencyId?: string },
): Promise<void> {
  const filter: object = {
    namedId: userId,
    template,
    ...(residencyId && { "subject.id": residencyId }),
  };
  await withdraw(tx, await notifications(tx).find(filter).toArray());
}
