import type { Call } from "#backbone";
import { ManagerUnknownError } from "../errors.ts";

/**
 * Checks that a building's new manager has an account. The manager role itself is granted later, when the iam service
 * receives the building's event.
 * @throws ManagerUnknownError
 */
export async function checkManagerExists(call: Call, managerId: string): Promise<void> {
  const { exists } = await call("iam.userExists", { userId: managerId });
  if (!exists) throw new ManagerUnknownError();
}
