/** Apart from contacts.ts, so that a worker thread plans an import without loading the database driver. */
import { nameKey } from "#shared/text/name-key";
import type { ContactFields } from "./contacts.ts";

/** Addresses contain no spaces, so the key is unambiguous. */
export const contactKey = ({
  unitId,
  email,
  name,
}: Pick<ContactFields, "email" | "name"> & { unitId: string }): string =>
  `${unitId}/${email ?? ` ${nameKey(name ?? "")}`}`;
