/** A provider as it is stored. */
import Type, { type Static } from "typebox";
import type { ResourceDoc } from "#shared/fields";
import { type ObjectionSchema, type ProviderStatusSchema, profile } from "./schemas.ts";

const Profile = Type.Object(profile);
export type Profile = Static<typeof Profile>;
export type ProviderStatus = Static<typeof ProviderStatusSchema>;
export type Objection = Static<typeof ObjectionSchema>;

export interface ProviderDoc extends ResourceDoc, Profile {
  /** null: they have deleted their account. */
  userId: string | null;
  /** Buildings that have admitted them. Effective only while they are verified, and the building has no objection. */
  admittedIds: string[];
  /** Buildings in which they have ever worked, which may have to be informed about the end. */
  everIds: string[];
  status: ProviderStatus;
  reason: string | null;
  /** At most one per building. It stays if the provider removes the building from their profile. */
  objections?: Objection[];
  /** Published reviews by customers. */
  stars: { count: number; sum: number };
}
