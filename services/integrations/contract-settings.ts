/** The settings that only integrations reads. */
import type { DomainSettings, ValuesOf } from "../../mixins/kit/env.ts";
import { flag } from "../../mixins/kit/setting-readers.ts";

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

declare module "../../mixins/kit/env.ts" {
  interface Env extends ValuesOf<typeof table> {}
}
