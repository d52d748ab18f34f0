import type { Call } from "#backbone";
import { ManagerUnknownError } from "../errors.ts";

/**
 * When iam receives the building's event, it grants the role to the new manager and revokes the previous one's. @throws
 * ManagerUnknownError
 */
export async function checkManager(call: Call, managerId: string): Promise<void> {
  const { exists } = await call("iam.userExists", { userId: managerId });
  if (!exists) throw new ManagerUnknownError();
}
