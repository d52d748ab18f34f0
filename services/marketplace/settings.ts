/** Loads and changes a building's marketplace settings, which are stored in the collection `places`. */

import type { Db } from "mongodb";
import type { ResourceDoc } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import { MarketSettingsSchema } from "./providers/contract.ts";

export const SETTINGS_COLLECTION = "places";
export const marketSettings = declareCollection<MarketSettingsDoc>(SETTINGS_COLLECTION);

/** The marketplace settings of one building. The `_id` is the building's id. */
export interface MarketSettingsDoc extends ResourceDoc {
  /** The part of each job's price that the building keeps, in basis points. For example, 1000 is 10 %. */
  commissionRate: number;
}

const DEFAULTS = { commissionRate: 1_000, version: 0 };

export const withDefaultSettings = (
  buildingId: string,
  storedSettings: MarketSettingsDoc | null,
): MarketSettingsDoc =>
  storedSettings ?? {
    _id: buildingId,
    ...DEFAULTS,
    createdAt: new Date(0),
    updatedAt: new Date(0),
  };

export const loadSettings = async (
  db: Db,
  buildingId: string,
): Promise<MarketSettingsDoc> =>
  withDefaultSettings(buildingId, await marketSettings(db).findOne({ _id: buildingId }));

/**
 * Returns the settings with the changes applied. Existing quotes and jobs keep their commission, because each has its
 * own copy.
 */
export const changeSettings = (
  settings: MarketSettingsDoc,
  changes: { commissionRate?: number },
  now: Date,
): MarketSettingsDoc =>
  revise(settings, now, {
    ...changes,
    createdAt: settings.version === 0 ? now : settings.createdAt,
  });

export const viewSettings = viewOf(
  MarketSettingsSchema,
  (_: MarketSettingsDoc, currency: string) => ({
    currency,
  }),
);
