import type { Tx } from "#backbone";
import { notifications } from "../repository.ts";
import { withdraw } from "./withdraw.ts";

/**
 * Hides the notifications that ask managers to decide about a resident's request for a partner, which no longer exists.
 * Without `residencyId`, it hides those of all the resident's flats.
 */
export async function withdrawPartnerQuestions(
  tx: Tx<"notifications">,
  { userId, residencyId }: { userId: string; residencyId?: string },
): Promise<void> {
  const filter: object = {
    namedId: userId,
    template: "partner_to_decide",
    ...(residencyId && { "subject.id": residencyId }),
  };
  await withdraw(tx, await notifications(tx).find(filter).toArray());
}
