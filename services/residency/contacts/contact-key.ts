/** Apart from contacts.ts, so that a worker thread plans an import without loading the database driver. */
import { nameKey } from "#shared/text/name-key";

/** Addresses contain no spaces, so the key is unambiguous. */
export const contactKey = ({
  unitId,
  email,
  name,
}: {
  unitId: string;
  email: string | null;
  name?: string | null;
}): string => `${unitId}/${email ?? ` ${nameKey(name ?? "")}`}`;
