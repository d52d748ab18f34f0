/** Generates .env.example from the declarations of all settings. */
import { readEnv, SETTINGS } from "../../services/settings.ts";

const HEADER_LINES = [
  "# All settings with their defaults. Copy this file to .env and change what you need. An invalid value prevents the start.",
  "# Times are in milliseconds unless the name says otherwise. Put values that contain # in quotes.",
  "# Any setting can be read from a file: ADMIN_PASSWORD_FILE=/run/secrets/admin-password instead of ADMIN_PASSWORD.",
  "# A URL that names only its user takes the password, unencoded, from a setting such as SMTP_URL_PASSWORD.",
];

export function renderEnvExample(): string {
  const defaults = new Map<string, unknown>(Object.entries(readEnv({})));
  const lines = Object.entries(SETTINGS).flatMap(
    ([name, { help = [], example, begins }]) => [
      ...(begins ? [""] : []),
      ...[help].flat().map((line) => `# ${line}`),
      example === undefined ? `${name}=${defaults.get(name)}` : `# ${name}=${example}`,
    ],
  );
  return `${[...HEADER_LINES, ...lines].join("\n")}\n`;
}
