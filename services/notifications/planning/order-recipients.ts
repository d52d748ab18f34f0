import type { Tx } from "#backbone";
import type { Order } from "#shared/access/rights";
import { findManagers } from "../directory/directory.ts";

/**
 * Returns the users who are notified as the customer of a quote or job: the person who ordered it and, if they ordered
 * it for the building, the managers. The provider is left out. The person is included even if they have left the
 * building. A later access check drops the notification if they may no longer read the order.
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
