import { createLeavingHandler } from "#shared/access/holdings";
import { createNameHandlers } from "#shared/directory/name-handlers";
import { domain } from "#shared/domain/domain";
import * as actions from "./actions/index.ts";
import { bookingTimerJob } from "./bookings/timers.ts";
import { booking } from "./contract.ts";
import { createDeps } from "./deps.ts";
import { onBuildingUpdated } from "./handlers/on-building-updated.ts";
import { onPayment } from "./handlers/on-payment.ts";
import { onSaga } from "./handlers/on-saga.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { holdings } from "./holdings.ts";
import {
  cancelLeftoversJob,
  scheduleLeftoverCheck,
} from "./migrations/cancel-leftovers.ts";
import { setDefaults } from "./migrations/set-defaults.ts";
import { BOOKINGS, ensureIndexes } from "./repository.ts";
import { cancelAffectedJob } from "./resources/cancel-affected.ts";
import { timeZoneChangeJob } from "./resources/time-zone.ts";
import { expireEntryJob, offerJob } from "./waiting/offers.ts";

const onLeaving = createLeavingHandler(holdings);

export default domain(booking, {
  reads: BOOKINGS,
  buildingSources: {
    "/booking-series": { collection: BOOKINGS, idField: "seriesId" },
    resourceId: { collection: "resources" },
  },
  indexes: ensureIndexes,
  migrations: [setDefaults, scheduleLeftoverCheck],
  deps: createDeps,
  jobs: [
    bookingTimerJob,
    cancelAffectedJob,
    offerJob,
    expireEntryJob,
    timeZoneChangeJob,
    cancelLeftoversJob,
  ],
  actions,
  handlers: {
    ...onPayment,
    ...createNameHandlers<"booking">(),
    ...onBuildingUpdated,
    "resident.unverified": onLeaving,
    "user.role_changed": onLeaving,
    ...onSaga,
    ...onUserDeleted,
  },
});
