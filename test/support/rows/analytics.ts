/** Rows of the authorization matrix: the event log, sagas and counts. */

import { newId } from "#backbone/basics";
import { ADMIN, building, failingWith, MANAGER, type Row } from "./row.ts";

export const analyticsRows: Record<string, Row> = {
  "analytics.listEvents": { gets: ADMIN },
  "analytics.showEvent": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ eventId: newId() }),
  },
  "analytics.showSaga": { gets: ADMIN, asks: () => ({ correlationId: newId() }) },
  "analytics.listStuckSagas": { gets: ADMIN },
  "analytics.resumeSaga": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ correlationId: newId(), reason: "So." }),
  },
  "analytics.compensateSaga": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ correlationId: newId(), reason: "So." }),
  },
  "analytics.dailyCounts": { gets: ADMIN },
  "analytics.buildingCounts": { gets: MANAGER, asks: building },
  "analytics.listBuildingAudit": { gets: MANAGER, asks: building },
};
