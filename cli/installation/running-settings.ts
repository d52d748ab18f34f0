/** Finds the settings with which a further node joins the `npm start` that is running in this checkout. */
import { join, resolve } from "node:path";
import type { Source } from "#shared/settings/env";
import { toFileSettingName } from "#shared/settings/setting-files";
import { SETTINGS } from "../../services/settings.ts";
import { readEnvFile } from "./env-file.ts";
import { IS_BUILT, WORK_DIR } from "./folders.ts";
import { findRunning, type RunFile } from "./run-file.ts";

const SERVER_URLS = ["MONGO_URL", "AMQP_URL", "TRANSPORTER_URL"];

/** Returns the settings that lead a node to the servers of a running start. */
export const toServerSettings = (running: RunFile): Source => ({
  MONGO_URL: running.mongoUrl,
  AMQP_URL: running.amqpUrl,
  TRANSPORTER_URL: running.transporterUrl,
  OPTIONAL_SERVICES: running.optionalServices.join() || "none",
});

/**
 * Completes the variables of a process that moleculer-runner has started, so that it joins the running `npm start`.
 * They stay as they are if they name a server, if nothing is running, and in production, in tests and in the installed
 * package.
 */
export function addRunningSettings(variables: Source, root = WORK_DIR): Source {
  const namesServer = SERVER_URLS.some(
    (name) => variables[name] || variables[toFileSettingName(name)],
  );
  if (IS_BUILT || namesServer || (variables.NODE_ENV || "development") !== "development")
    return variables;
  // The start's own nodes have the NODE_ID of `.env`.
  const { NODE_ID: _, ...fileSettings } = readEnvFile(
    join(root, ".env"),
    Object.keys(SETTINGS),
  );
  const dataDir = variables.DATA_DIR || fileSettings.DATA_DIR || ".data";
  const running = findRunning(resolve(root, dataDir));
  if (!running?.nodeSettings) return variables;
  const fileNames = SERVER_URLS.map(toFileSettingName);
  return {
    ...Object.fromEntries(
      Object.entries(fileSettings).filter(([name]) => !fileNames.includes(name)),
    ),
    ...running.nodeSettings,
    METRICS_PORT: "0",
    ...variables,
    ...toServerSettings(running),
  };
}
