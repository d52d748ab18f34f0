/** A resource as it is stored. */
import Type, { type Static } from "typebox";
import type { ResourceDoc } from "#shared/fields";
import { type ResourceStatusSchema, rules } from "../schemas.ts";

const Rules = Type.Object(rules);
export type Rules = Static<typeof Rules>;

export type ResourceStatus = Static<typeof ResourceStatusSchema>;

export interface BookableDoc extends ResourceDoc, Rules {
  buildingId: string;
  /** The building's time zone. */
  timeZone: string;
  status: ResourceStatus;
  /** The tag of its picture. null or absent: it has none. */
  pictureTag?: string | null;
}
