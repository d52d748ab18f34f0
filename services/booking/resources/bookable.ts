/** The stored form of a bookable resource, such as a room or a court. */
import Type, { type Static } from "typebox";
import type { ResourceDoc } from "#shared/fields";
import { type ResourceStatusSchema, rules } from "../schemas.ts";

const Rules = Type.Object(rules);
export type Rules = Static<typeof Rules>;

export type ResourceStatus = Static<typeof ResourceStatusSchema>;

export interface BookableResourceDoc extends ResourceDoc, Rules {
  buildingId: string;
  /** The building's time zone. */
  timeZone: string;
  status: ResourceStatus;
  /** Identifies the current version of the resource's picture. Null or absent if the resource has no picture. */
  pictureTag?: string | null;
}
