/** Finds the place of a ticket, and whether the reporter lives there. */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { type BusinessHours, DEFAULT_HOURS } from "#shared/business-time";
import { areas } from "./areas/area.ts";

export interface Site {
  buildingId: string;
  timeZone: string;
  businessHours: BusinessHours;
  /** The reporter is a verified resident of the unit or, for a common area, of the building. */
  isResident: boolean;
}

/** @param unitId of a unit or a common area @throws NotFoundError */
export async function siteOf(
  db: Db,
  call: Call,
  unitId: string,
  reporterId: string,
): Promise<Site> {
  const unit = await call("residency.membership", { userId: reporterId, unitId });
  const { buildingId, timeZone, businessHours, verified } = unit;
  if (!buildingId) return siteOfArea(db, call, unitId, reporterId);
  return {
    buildingId,
    timeZone: timeZone ?? "UTC",
    businessHours: businessHours ?? DEFAULT_HOURS,
    isResident: verified,
  };
}

async function siteOfArea(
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
