/** The settings that only ops reads. */
import type { DomainSettings, ValuesOf } from "../../mixins/kit/env.ts";
import { integer } from "../../mixins/kit/setting-readers.ts";

const table = {
  METRICS_HISTORY_DAYS: {
    read: integer(7, 1, 400),
    help: "Days of history in the console's charts. They need about 300 bytes per minute in MongoDB.",
  },
};

export const settings: DomainSettings = { table };

declare module "../../mixins/kit/env.ts" {
  interface Env extends ValuesOf<typeof table> {}
}
