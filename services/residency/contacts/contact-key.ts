/**
 * Builds the `_id` of a contact. This is a separate module, so that the worker thread that plans imports can use it
 * without loading the MongoDB driver.
 */
import { nameKey } from "#shared/text/name-key";

/**
 * Returns `{unitId}/{email}`, or `{unitId}/ {name}` for a contact without an e-mail address. The two forms can't
 * collide, because an address contains no space.
 */
export const contactKey = ({
  unitId,
  email,
  name,
}: {
  unitId: string;
  email: string | null;
  name?: string | null;
}): string => `${unitId}/${email ?? ` ${nameKey(name ?? "")}`}`;
