import { domain } from "#shared/domain/domain";
import { deleteOrphanedFiles } from "#shared/files/file";
import * as actions from "./actions/index.ts";
import { marketplace } from "./contract.ts";
import { documentTimerJob } from "./documents/expiry.ts";
import { onLeaving } from "./handlers/on-leaving.ts";
import { onModerationResult } from "./handlers/on-moderation-result.ts";
import { onPayment } from "./handlers/on-payment.ts";
import { onSaga } from "./handlers/on-saga.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { workTimerJob } from "./jobs/change.ts";
import { dropPhotoJob, PHOTOS } from "./listings/photos.ts";
import { documentCleaning, photoCleaning } from "./migrations/clean-files.ts";
import { ensureObjections } from "./migrations/ensure-objections.ts";
import {
  eraseProviderTexts,
  markProviderReasons,
} from "./migrations/erase-provider-texts.ts";
import { markBuildingOrders } from "./migrations/mark-building-orders.ts";
import { noteDecidedDisputes } from "./migrations/note-decided-disputes.ts";
import { startMetricSampling } from "./ops/sample.ts";
import { quoteTimerJob } from "./quotes/change.ts";
import { ensureIndexes, PROVIDERS } from "./repository.ts";
import { revealReviewsJob } from "./reviews/change.ts";

export default domain(marketplace, {
  reads: PROVIDERS,
  indexes: ensureIndexes,
  migrations: [
    ensureObjections,
    markBuildingOrders,
    eraseProviderTexts,
    noteDecidedDisputes,
    photoCleaning.migration,
    documentCleaning.migration,
    markProviderReasons,
  ],
  async prepare(backbone) {
    await deleteOrphanedFiles(backbone.database("marketplace"), PHOTOS, backbone.clock());
    await startMetricSampling(backbone);
  },
  jobs: [
    quoteTimerJob,
    workTimerJob,
    revealReviewsJob,
    documentTimerJob,
    dropPhotoJob,
    photoCleaning.job,
    documentCleaning.job,
  ],
  actions,
  handlers: {
    ...onModerationResult,
    ...onPayment,
    ...onLeaving,
    ...onSaga,
    ...onUserDeleted,
  },
});
