/** Finds the building that a ticket's unit or common area belongs to, and whether the reporter lives there. */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { type BusinessHours, DEFAULT_HOURS } from "#shared/business-time";
import { areas } from "./areas/area.ts";

export interface Site {
  buildingId: string;
  timeZone: string;
  businessHours: BusinessHours;
  /**
   * True if the reporter is a verified resident of the unit. For a common area, living anywhere in the building is
   * enough.
   */
  isResident: boolean;
}

/**
 * Loads the building and business hours for a unit or common area, and checks whether the reporter lives there.
 * @param unitId the id of a unit or of a common area
 * @throws NotFoundError if neither exists, or the common area is retired
 */
export async function loadSite(
  db: Db,
  call: Call,
  unitId: string,
  reporterId: string,
): Promise<Site> {
  const unit = await call("residency.membership", { userId: reporterId, unitId });
  const { buildingId, timeZone, businessHours, verified } = unit;
  if (!buildingId) return loadAreaSite(db, call, unitId, reporterId);
  return {
    buildingId,
    timeZone: timeZone ?? "UTC",
    businessHours: businessHours ?? DEFAULT_HOURS,
    isResident: verified,
  };
}

async function loadAreaSite(
  db: Db,
  call: Call,
  areaId: string,
  reporterId: string,
): Promise<Site> {
  const area = await areas(db).findOne({ _id: areaId, retired: false });
  if (!area) throw new NotFoundError("The unit");
  const { buildingId } = area;
  const [hours, { unitIds }] = await Promise.all([
    call("residency.hoursOf", { buildingId }),
    call("residency.homes", { userId: reporterId, buildingId }),
  ]);
  return { buildingId, ...hours, isResident: unitIds.length > 0 };
}
