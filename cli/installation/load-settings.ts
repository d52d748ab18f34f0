/** Loads the settings of a command from `.env`, the environment and files. */
import { join } from "node:path";
import { type Env, SettingsError, type Source } from "#shared/settings/env";
import { fileSettingOf, fromFiles } from "#shared/settings/setting-files";
import { readEnv, SETTINGS } from "../../services/settings.ts";
import { readEnvFile } from "./env-file.ts";
import { checkUserAndFolder } from "./installation.ts";

const KNOWN = Object.keys(SETTINGS);

/** @throws SettingsError */
export function loadSettings(root: string): Env {
  intoEnvironment(root, KNOWN);
  return readCommandSettings(process.env);
}

/**
 * In production, a node must be told its servers. A command may use the private ones, whose real addresses are known
 * only once they run.
 * @throws SettingsError
 */
export function readCommandSettings(given: Source): Env {
  if (given.NODE_ENV !== "production") return readEnv(given);
  return readEnv({
    ...given,
    MONGO_URL: given.MONGO_URL || "mongodb://private.invalid/?tls=true",
    AMQP_URL: given.AMQP_URL || "amqps://private.invalid",
  });
}

/**
 * Puts these settings into the environment under their own names, for child processes.
 * @throws SettingsError, or StartError for the wrong user or folder
 */
export function intoEnvironment(root: string, names: readonly string[]): void {
  checkUserAndFolder(root);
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
