import { domain } from "#shared/domain/domain";
import { loadFirm } from "#shared/firm";
import * as actions from "./actions/index.ts";
import { tellPortion } from "./broadcast.ts";
import { listContacts, mailContact } from "./contacts-mail.ts";
import { notifications } from "./contract.ts";
import { deliver } from "./deliver.ts";
import { closeDeps, createDeps, poolsOf } from "./deps.ts";
import { digest } from "./digest.ts";
import { mailNewAddress } from "./email-change-mail.ts";
import { followDelivery } from "./follow-delivery.ts";
import { forget } from "./forget.ts";
import { onAccount } from "./handlers/on-account.ts";
import { onBooking } from "./handlers/on-booking.ts";
import { onBuilding } from "./handlers/on-building.ts";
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
import { onPayment } from "./handlers/on-payment.ts";
import { onPost } from "./handlers/on-post.ts";
import { onProvider } from "./handlers/on-provider.ts";
import { onQuote } from "./handlers/on-quote.ts";
import { withRepairs } from "./handlers/on-repair.ts";
import { onResident } from "./handlers/on-resident.ts";
import { onRoleChanged } from "./handlers/on-role-changed.ts";
import { onTicket } from "./handlers/on-ticket.ts";
import { onUser } from "./handlers/on-user.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { hideAgain } from "./hidden.ts";
import { mailInvitation } from "./invitation-mail.ts";
import { mailInvoice } from "./invoice-mail.ts";
import { lowerRoleIds } from "./lower-role-ids.ts";
import { sampleFailures } from "./metrics.ts";
import { notifying } from "./notifying.ts";
import { ensureIndexes, NOTIFICATIONS } from "./repository.ts";
import { planMissedWithdrawals, withdrawUnreadable } from "./withdraw.ts";

export default domain(notifications, {
  reads: NOTIFICATIONS,
  indexes: (db, { env }) => ensureIndexes(db, env.NOTIFICATION_RETENTION_DAYS),
  migrations: [lowerRoleIds],
  async prepare(backbone) {
    await loadFirm(backbone.env);
    await sampleFailures(backbone);
    await planMissedWithdrawals(backbone);
  },
  deps: createDeps,
  close: closeDeps,
  jobs: [
    deliver,
    followDelivery,
    digest,
    tellPortion,
    listContacts,
    mailContact,
    mailInvitation,
    mailInvoice,
    mailNewAddress,
    forget,
    hideAgain,
    withdrawUnreadable,
  ],
  pools: poolsOf,
  actions,
  handlers: {
    ...onUser,
    ...onAccount,
    ...onRoleChanged,
    ...onUserDeleted,
    ...onBuilding,
    ...onDeputy,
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
    ...withRepairs(onJob),
    ...onFees,
    ...notifying({ ...onBooking, ...onInvoice, ...onPayment }),
  },
});
