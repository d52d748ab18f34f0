/** The sender name and logo that a building has chosen. */
import type { Binary } from "mongodb";
import type { ResourceDoc } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";

export const appearances = declareCollection<AppearanceDoc>("appearances");

export interface AppearanceDoc extends ResourceDoc {
  /** The `_id` is that of the building. */
  senderName: string | null;
  /** PNG. */
  logo?: Binary;
}
