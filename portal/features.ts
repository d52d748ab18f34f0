/** The portal's features, in the order of the menu. Features whose service is not installed are left out. */
import { admin } from "./admin/index.ts";
import { desk } from "./desk/index.ts";
import { documents } from "./documents/index.ts";
import { help } from "./help/index.ts";
import { incidents } from "./incidents/index.ts";
import { invoices } from "./invoices/index.ts";
import { marketplace } from "./marketplace/index.ts";
import { messages } from "./messages/index.ts";
import { moderation } from "./moderation/index.ts";
import { money } from "./money/index.ts";
import { notifications } from "./notifications/index.ts";
import { overview } from "./overview/index.ts";
import { payments } from "./payments/index.ts";
import { people } from "./people/index.ts";
import { posts } from "./posts/index.ts";
import { rooms } from "./rooms/index.ts";
import { search } from "./search/index.ts";
import { settings } from "./settings/index.ts";
import { setup } from "./setup/index.ts";
import type { Feature } from "./shell/feature.ts";
import { installed } from "./shell/services.ts";
import { start } from "./start/index.ts";
import { tickets } from "./tickets/index.ts";

export const features: readonly Feature[] = [
  start,
  overview,
  tickets,
  desk,
  incidents,
  posts,
  messages,
  people,
  installed.billing && money,
  moderation,
  rooms,
  installed.marketplace && marketplace,
  installed.billing && invoices,
  installed.billing && payments,
  setup,
  admin,
  documents,
  search,
  notifications,
  settings,
  help,
].filter((feature) => feature !== false);
