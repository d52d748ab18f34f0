/** Declares the settings (environment variables) that only the service `analytics` reads. */
import type { DomainSettings, SettingValues } from "#shared/settings/env";
import { integer } from "#shared/settings/setting-readers";

const table = {
  EVENT_LOG_RETENTION_DAYS: {
    read: integer(90, 1, 3_650),
    help: "Days to keep events in the event log.",
  },
};

export const settings: DomainSettings = { table };

declare module "#shared/settings/env" {
  interface Env extends SettingValues<typeof table> {}
}
