/** The settings that only the `ops` service reads. */
import type { DomainSettings, SettingValues } from "#shared/settings/env";
import { integer } from "#shared/settings/setting-readers";

const table = {
  METRICS_HISTORY_DAYS: {
    read: integer(7, 1, 400),
    help: "Days of history in the console's charts. They need about 300 bytes per minute in MongoDB.",
  },
};

export const settings: DomainSettings = { table };

declare module "#shared/settings/env" {
  interface Env extends SettingValues<typeof table> {}
}
