import { domain } from "#shared/domain/domain";
import { dropOrphans } from "#shared/files/file";
import * as actions from "./actions/index.ts";
import { marketplace } from "./contract.ts";
import { documentDue } from "./documents/expiry.ts";
import { onModerationResult } from "./handlers/on-moderation-result.ts";
import { onPayment } from "./handlers/on-payment.ts";
import { onResidentUnverified } from "./handlers/on-resident-unverified.ts";
import { onRoleChanged } from "./handlers/on-role-changed.ts";
import { onSaga } from "./handlers/on-saga.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { jobDue } from "./jobs/change.ts";
import { dropPhoto, PHOTOS } from "./listings/photos.ts";
import { markBuildingOrders } from "./mark-building-orders.ts";
import { sampleMarketplace } from "./ops/sample.ts";
import { ensureObjections } from "./providers/ensure-objections.ts";
import { quoteDue } from "./quotes/change.ts";
import { ensureIndexes, PROVIDERS } from "./repository.ts";
import { reviewsDue } from "./reviews/change.ts";

export default domain(marketplace, {
  reads: PROVIDERS,
  indexes: ensureIndexes,
  migrations: [ensureObjections, markBuildingOrders],
  async prepare(backbone) {
    await dropOrphans(backbone.database("marketplace"), PHOTOS, backbone.clock());
    await sampleMarketplace(backbone);
  },
  jobs: [quoteDue, jobDue, reviewsDue, documentDue, dropPhoto],
  actions,
  handlers: {
    ...onModerationResult,
    ...onPayment,
    ...onResidentUnverified,
    ...onRoleChanged,
    ...onSaga,
    ...onUserDeleted,
  },
});
