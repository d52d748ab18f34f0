import { createLeavingHandler } from "#shared/access/holdings";
import { createNameHandlers } from "#shared/directory/name-handlers";
import { domain } from "#shared/domain/domain";
import { deleteOrphanedFiles } from "#shared/files/file";
import * as actions from "./actions/index.ts";
import { ensureAreaIndexes } from "./areas/area.ts";
import { ATTACHMENTS } from "./attachments.ts";
import { tickets } from "./contract.ts";
import { DailyLimit } from "./daily-limit.ts";
import { ensureViewIndexes } from "./desk/views.ts";
import { onAi } from "./handlers/on-ai.ts";
import { onBuildingUpdated } from "./handlers/on-building-updated.ts";
import { onDangerFound } from "./handlers/on-danger-found.ts";
import { onJob } from "./handlers/on-job.ts";
import { onResident } from "./handlers/on-resident.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { holdings } from "./holdings.ts";
import { recalculateTickets } from "./hours/recalculate.ts";
import { ensureIncidentIndexes } from "./incidents/incident.ts";
import { ensureIndexes } from "./indexes.ts";
import { attachmentCleaning } from "./migrations/clean-files.ts";
import { completeTickets } from "./migrations/complete-tickets.ts";
import { convertTickets } from "./migrations/convert-tickets.ts";
import { eraseCallersOfDeletedReporters } from "./migrations/erase-callers.ts";
import { noteFormerReportersMessages } from "./migrations/former-reporters.ts";
import { backfillJobStates, scheduleJobStateBackfill } from "./migrations/job-states.ts";
import { checkEarlierMoveOuts, scheduleMoveOutCheck } from "./migrations/move-outs.ts";
import {
  checkEarlierRecordings,
  scheduleRecordingCheck,
} from "./migrations/recordings.ts";
import { scheduleRetiredBuildings } from "./migrations/retired-buildings.ts";
import { upgradeDesk } from "./migrations/upgrade-desk.ts";
import { backfillAwaitsReply } from "./migrations/upgrade-reply-marks.ts";
import { upgradeTickets } from "./migrations/upgrade-tickets.ts";
import { watchMovedDeadlines } from "./migrations/watch-deadlines.ts";
import { TICKETS } from "./repository.ts";
import { copyRetiredBuildings, onRetirement } from "./retired-buildings.ts";
import { ensureTeamIndexes } from "./teams/team.ts";
import { ticketTimers } from "./timer-jobs.ts";

const onLeaving = createLeavingHandler(holdings);

export default domain(tickets, {
  reads: TICKETS,
  buildingSources: {
    "/common-areas": { collection: "areas" },
    unitId: { collection: "areas" },
    ids: { collection: TICKETS },
  },
  async indexes(db) {
    await Promise.all([
      ensureIndexes(db),
      ensureAreaIndexes(db),
      ensureTeamIndexes(db),
      ensureIncidentIndexes(db),
      ensureViewIndexes(db),
    ]);
  },
  migrations: [
    upgradeTickets,
    upgradeDesk,
    backfillAwaitsReply,
    eraseCallersOfDeletedReporters,
    completeTickets,
    scheduleJobStateBackfill,
    scheduleMoveOutCheck,
    scheduleRecordingCheck,
    noteFormerReportersMessages,
    attachmentCleaning.migration,
    convertTickets,
    watchMovedDeadlines,
    scheduleRetiredBuildings,
  ],
  async prepare(backbone) {
    await deleteOrphanedFiles(
      backbone.database("tickets"),
      ATTACHMENTS,
      backbone.clock(),
    );
  },
  deps: ({ backbone }) => ({
    dailyLimit: new DailyLimit(backbone.env.RATE_LIMIT_PER_MINUTE),
  }),
  jobs: [
    ...ticketTimers,
    recalculateTickets,
    backfillJobStates,
    checkEarlierMoveOuts,
    checkEarlierRecordings,
    copyRetiredBuildings,
    attachmentCleaning.job,
  ],
  actions,
  handlers: {
    ...createNameHandlers<"tickets">(),
    ...onBuildingUpdated,
    ...onAi,
    ...onDangerFound,
    ...onUserDeleted,
    "resident.unverified": onLeaving,
    "user.role_changed": onLeaving,
    ...onResident,
    ...onRetirement,
    ...onJob,
  },
});
