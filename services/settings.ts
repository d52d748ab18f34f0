/**
 * Combines the settings (environment variables) of the whole product: the shared settings, and the settings that each
 * domain declares in its contract.
 */
import {
  type Env,
  mergeSettings,
  readSettings,
  type SettingTable,
  type Source,
} from "#shared/settings/env";
import { contracts } from "./contracts.ts";

export const SETTINGS: SettingTable = mergeSettings(contracts);

/**
 * Reads and validates all settings, by default from `process.env`.
 * @throws SettingsError if a setting is invalid
 */
export const readEnv = (source?: Source): Env => readSettings(contracts, source);
