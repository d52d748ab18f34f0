import type { Tx } from "#backbone";
import type { Order } from "#shared/access/rights";
import { findManagers } from "../directory/directory.ts";

/**
 * Returns the users who are notified as the customer of a quote or job: the person who placed the order and, if it is a
 * building's order, the managers. That person is included even if they have left the building, because a later access
 * check drops notifications about things that the recipient may no longer read.
 */
export async function findCustomers(
  tx: Tx<"notifications">,
  order: Order & { providerUserId: string | null },
): Promise<string[]> {
  const { buildingId, customerId, forBuilding, providerUserId } = order;
  const managers = forBuilding ? await findManagers(tx, buildingId) : [];
  return [...new Set([customerId ?? [], managers].flat())].filter(
    (id) => id !== providerUserId,
  );
}
