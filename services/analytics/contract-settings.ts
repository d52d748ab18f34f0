/** The settings that only analytics reads. */
import type { DomainSettings, ValuesOf } from "../../mixins/kit/env.ts";
import { integer } from "../../mixins/kit/setting-readers.ts";

const table = {
  EVENT_LOG_RETENTION_DAYS: {
    read: integer(90, 1, 3_650),
    help: "Days to keep events in the event log.",
  },
};

export const settings: DomainSettings = { table };

declare module "../../mixins/kit/env.ts" {
  interface Env extends ValuesOf<typeof table> {}
}
