import { domain } from "#shared/domain/domain";
import { loadFirm } from "#shared/firm";
import * as actions from "./actions/index.ts";
import { notifications } from "./contract.ts";
import { deliver } from "./delivery/deliver.ts";
import { digest } from "./delivery/digest.ts";
import { pollDeliveryStatus } from "./delivery/follow-delivery.ts";
import { sampleFailures } from "./delivery/metrics.ts";
import { buildJobPools, closeDeps, createDeps } from "./deps.ts";
import { secondErasureJob } from "./directory/forget.ts";
import { onAccess } from "./handlers/on-access.ts";
import { onAccount } from "./handlers/on-account.ts";
import { onBooking } from "./handlers/on-booking.ts";
import { onBuilding } from "./handlers/on-building.ts";
import { onCheckup } from "./handlers/on-checkup.ts";
import { onComment } from "./handlers/on-comment.ts";
import { onContentStatusChanged } from "./handlers/on-content-status-changed.ts";
import { onDanger } from "./handlers/on-danger.ts";
import { onDeputy } from "./handlers/on-deputy.ts";
import { onDocument } from "./handlers/on-document.ts";
import { onFees } from "./handlers/on-fees.ts";
import { onIncident } from "./handlers/on-incident.ts";
import { onInvitation } from "./handlers/on-invitation.ts";
import { onInvoice } from "./handlers/on-invoice.ts";
import { onJob } from "./handlers/on-job.ts";
import { onLeaving } from "./handlers/on-leaving.ts";
import { onPayment } from "./handlers/on-payment.ts";
import { onPost } from "./handlers/on-post.ts";
import { onProvider } from "./handlers/on-provider.ts";
import { onQuote } from "./handlers/on-quote.ts";
import { addRepairHandlers } from "./handlers/on-repair.ts";
import { onResident } from "./handlers/on-resident.ts";
import { onRoleChanged } from "./handlers/on-role-changed.ts";
import { onTicket } from "./handlers/on-ticket.ts";
import { onUser } from "./handlers/on-user.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { mailDeletedAccount } from "./letters/account-deleted.ts";
import { mailNewAddress } from "./letters/email-change.ts";
import { listContacts, mailContact } from "./letters/emergency.ts";
import { mailInvitation } from "./letters/invitation.ts";
import { mailInvoice } from "./letters/invoice.ts";
import { blankMessages } from "./migrations/blank-messages.ts";
import { completeDocuments } from "./migrations/complete-documents.ts";
import { lowerRoleIds } from "./migrations/lower-role-ids.ts";
import { scheduleMissedWithdrawals } from "./migrations/missed-withdrawals.ts";
import { upgradeAuthors } from "./migrations/upgrade-authors.ts";
import { broadcastChunk } from "./planning/broadcast.ts";
import { createBatchHandlers } from "./planning/notifying-handlers.ts";
import { ensureIndexes, NOTIFICATIONS } from "./repository.ts";
import { repeatHidingJob } from "./withdrawal/hidden-content.ts";
import { withdrawUnreadable } from "./withdrawal/withdraw.ts";

export default domain(notifications, {
  reads: NOTIFICATIONS,
  indexes: (db, { env }) => ensureIndexes(db, env.NOTIFICATION_RETENTION_DAYS),
  migrations: [
    lowerRoleIds,
    upgradeAuthors,
    blankMessages,
    scheduleMissedWithdrawals,
    completeDocuments,
  ],
  async prepare(backbone) {
    await loadFirm(backbone.env);
    await sampleFailures(backbone);
  },
  deps: createDeps,
  close: closeDeps,
  jobs: [
    // These jobs are deleted when they fail permanently. They record the message in the list of failed deliveries
    // instead, where operators can retry it.
    ...[
      deliver,
      pollDeliveryStatus,
      digest,
      mailContact,
      mailInvitation,
      mailInvoice,
      mailNewAddress,
    ].map((kind) => ({ ...kind, keepFailed: false })),
    { ...mailDeletedAccount, keepFailed: false },
    broadcastChunk,
    listContacts,
    secondErasureJob,
    repeatHidingJob,
    withdrawUnreadable,
  ],
  pools: buildJobPools,
  actions,
  handlers: {
    ...onUser,
    ...onAccount,
    ...onCheckup,
    ...onRoleChanged,
    ...onAccess,
    ...onUserDeleted,
    ...onBuilding,
    ...onDeputy,
    ...onLeaving,
    ...onResident,
    ...onInvitation,
    ...onTicket,
    ...onDanger,
    ...onIncident,
    ...onDocument,
    ...onPost,
    ...onContentStatusChanged,
    ...onComment,
    ...onProvider,
    ...onQuote,
    ...addRepairHandlers(onJob),
    ...onFees,
    ...createBatchHandlers({ ...onBooking, ...onInvoice, ...onPayment }),
  },
});
