import type { Tx } from "#backbone";
import type { Order } from "#shared/access/rights";
import { managersOf } from "../directory/directory.ts";

/** Who hears of a quote or job as its customer. If whoever placed it has left, the check of lost rights drops theirs. */
export async function findCustomers(
  tx: Tx<"notifications">,
  order: Order & { providerUserId: string | null },
): Promise<string[]> {
  const { buildingId, customerId, forBuilding, providerUserId } = order;
  const managers = forBuilding ? await managersOf(tx, buildingId) : [];
  return [...new Set([customerId ?? [], managers].flat())].filter(
    (id) => id !== providerUserId,
  );
}
