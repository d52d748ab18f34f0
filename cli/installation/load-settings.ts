/** Loads the settings of a command from `.env`, the environment and files. */
import { join } from "node:path";
import { type Env, SettingsError, type Source } from "#shared/settings/env";
import { resolveFileSettings, toFileSettingName } from "#shared/settings/setting-files";
import { readEnv, SETTINGS } from "../../services/settings.ts";
import { readEnvFile } from "./env-file.ts";
import { checkUserAndFolder } from "./installation.ts";

const SETTING_NAMES = Object.keys(SETTINGS);

/**
 * Loads all settings into `process.env`, and returns them parsed.
 * @throws SettingsError if a setting is invalid
 */
export function loadSettings(root: string): Env {
  loadIntoEnvironment(root, SETTING_NAMES);
  return readCommandSettings(process.env);
}

/**
 * Parses the settings for a command. Production requires MONGO_URL and AMQP_URL, but a command may start its own
 * servers, whose addresses are not known yet. So missing URLs are replaced by placeholders that pass the validation.
 * @throws SettingsError if a setting is invalid
 */
export function readCommandSettings(settings: Source): Env {
  if (settings.NODE_ENV !== "production") return readEnv(settings);
  return readEnv({
    ...settings,
    MONGO_URL: settings.MONGO_URL || "mongodb://private.invalid/?tls=true",
    AMQP_URL: settings.AMQP_URL || "amqps://private.invalid",
  });
}

/**
 * Copies `.env` into `process.env`, so that child processes inherit the settings. For each setting in `names`, a
 * variable such as `MONGO_URL_FILE` is replaced by `MONGO_URL` with the file's content.
 * @throws SettingsError if `.env` or a setting's file is invalid
 * @throws StartError if the command runs as the wrong user or in the wrong folder
 */
export function loadIntoEnvironment(root: string, names: readonly string[]): void {
  checkUserAndFolder(root);
  // A variable in the environment takes precedence over the same setting in `.env`.
  const settings = { ...readEnvFile(join(root, ".env"), SETTING_NAMES), ...process.env };
  Object.assign(process.env, settings);
  const { source, faults } = resolveFileSettings(settings, names);
  if (faults.length > 0) throw new SettingsError(faults);
  for (const name of names) {
    const value = source[name];
    if (value !== undefined) process.env[name] = value;
    delete process.env[toFileSettingName(name)];
  }
}
