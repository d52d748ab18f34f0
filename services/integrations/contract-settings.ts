/** Declares the settings (environment variables) that only the service `integrations` reads. */
import type { DomainSettings, SettingValues } from "#shared/settings/env";
import { flag } from "#shared/settings/setting-readers";

const table = {
  WEBHOOKS_TO_PRIVATE_NETWORKS: {
    read: flag(false),
    help: [
      "Webhooks are only sent to public addresses by https. true: also to private networks and by http. Every manager of a building",
      "can then send requests to all servers that this one can reach.",
    ],
  },
};

export const settings: DomainSettings = { table };

declare module "#shared/settings/env" {
  interface Env extends SettingValues<typeof table> {}
}
