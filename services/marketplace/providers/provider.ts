/** The stored type of a provider, which is a firm or person that offers services in the marketplace. */
import Type, { type Static } from "typebox";
import type { ResourceDoc } from "#shared/fields";
import {
  type ObjectionSchema,
  type ProviderStatusSchema,
  profileFields,
} from "./schemas.ts";

const Profile = Type.Object(profileFields);
export type Profile = Static<typeof Profile>;
export type ProviderStatus = Static<typeof ProviderStatusSchema>;
export type Objection = Static<typeof ObjectionSchema>;

export interface ProviderDoc extends ResourceDoc, Profile {
  /** The provider's user id, or null if the provider has deleted their account. */
  userId: string | null;
  /**
   * The buildings that have admitted the provider. An admission has effect only while the provider is verified, and the
   * building has not suspended or rejected them.
   */
  admittedIds: string[];
  /**
   * All buildings in which the provider has ever been allowed to work. Events use this list to tell other services
   * where the provider may not work any more.
   */
  everIds: string[];
  status: ProviderStatus;
  reason: string | null;
  /**
   * The suspensions and rejections by single buildings, at most one per building. An entry stays even if the provider
   * removes the building from their profile.
   */
  objections?: Objection[];
  /** The number of visible customer reviews and the sum of their stars, from which the average rating is computed. */
  stars: { count: number; sum: number };
}
