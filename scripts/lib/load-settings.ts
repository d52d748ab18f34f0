/** Loads the settings of a command from `.env`, the environment and files. */
import { join } from "node:path";
import { type Env, SettingsError } from "#shared/settings/env";
import { fileSettingOf, fromFiles } from "#shared/settings/setting-files";
import { readEnv, SETTINGS } from "../../services/settings.ts";
import { readEnvFile } from "./env-file.ts";

const KNOWN = Object.keys(SETTINGS);

/** @throws SettingsError */
export function loadSettings(root: string): Env {
  intoEnvironment(root, KNOWN);
  return readEnv();
}

/**
 * Puts these settings into the environment under their own names, for child processes.
 * @throws SettingsError
 */
export function intoEnvironment(root: string, names: readonly string[]): void {
  // The environment takes precedence.
  const given = { ...readEnvFile(join(root, ".env"), KNOWN), ...process.env };
  Object.assign(process.env, given);
  const { source, faults } = fromFiles(given, names);
  if (faults.length > 0) throw new SettingsError(faults);
  for (const name of names) {
    const value = source[name];
    if (value !== undefined) process.env[name] = value;
    delete process.env[fileSettingOf(name)];
  }
}
