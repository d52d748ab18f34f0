import { domain } from "#shared/domain/domain";
import * as actions from "./actions/index.ts";
import { analytics } from "./contract.ts";
import { onAny } from "./handlers/on-any.ts";
import { blankMessages } from "./migrations/blank-messages.ts";
import { closeRefundWaits } from "./migrations/close-refund-waits.ts";
import { upgradeAuthors } from "./migrations/upgrade-authors.ts";
import { upgradeTicketTitles } from "./migrations/upgrade-ticket-titles.ts";
import { ensureIndexes } from "./repository.ts";

export default domain(analytics, {
  indexes: (db, { env }) => ensureIndexes(db, env.EVENT_LOG_RETENTION_DAYS),
  migrations: [closeRefundWaits, upgradeTicketTitles, upgradeAuthors, blankMessages],
  actions,
  handlers: {
    "#": onAny,
  },
});
