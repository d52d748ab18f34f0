/** The sender name and logo that a building has chosen. */
import type { Binary } from "mongodb";
import type { ResourceDoc } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";

export const appearances = declareCollection<AppearanceDoc>("appearances");

export interface AppearanceDoc extends ResourceDoc {
  /**
   * The sender name of the building's e-mails, or null for the platform's name. The document's `_id` is the building's
   * id.
   */
  senderName: string | null;
  /** The logo as a PNG file. */
  logo?: Binary;
}
