/** The settings of the whole product: the shared ones and those that the contracts declare. */
import {
  type Env,
  readSettings,
  type SettingTable,
  type Source,
  settingsOf,
} from "#shared/settings/env";
import { contracts } from "./contracts.ts";

export const SETTINGS: SettingTable = settingsOf(contracts);

/** @throws SettingsError */
export const readEnv = (given?: Source): Env => readSettings(contracts, given);
