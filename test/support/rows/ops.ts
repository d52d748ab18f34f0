/** Rows of the authorization matrix: the routes for operators. */

import { newId } from "#backbone/basics";
import { ADMIN, failingWith, type Row } from "./row.ts";

const NO_LETTER = { id: `tickets:${"0".repeat(8)}` };
const LAST_HOUR = {
  from: new Date(Date.now() - 3_600_000).toISOString(),
  to: new Date().toISOString(),
};

export const opsRows: Record<string, Row> = {
  "ops.listDeadLetters": { gets: ADMIN },
  "ops.groupDeadLetters": { gets: ADMIN },
  "ops.showDeadLetter": { gets: failingWith(404, ADMIN), asks: () => NO_LETTER },
  "ops.editDeadLetter": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ ...NO_LETTER, payload: {} }),
  },
  "ops.replayDeadLetter": { gets: failingWith(404, ADMIN), asks: () => NO_LETTER },
  "ops.discardDeadLetter": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ ...NO_LETTER, reason: "Old." }),
  },
  "ops.restoreDeadLetter": { gets: failingWith(404, ADMIN), asks: () => NO_LETTER },
  "ops.countDeadLetters": { gets: ADMIN },
  "ops.startReplay": { gets: ADMIN, asks: () => ({ ids: [NO_LETTER.id] }) },
  "ops.startDiscard": {
    gets: ADMIN,
    asks: () => ({ ids: [NO_LETTER.id], reason: "Old." }),
  },
  "ops.startRestore": { gets: ADMIN, asks: () => ({ ids: [NO_LETTER.id] }) },
  "ops.listBulk": { gets: ADMIN },
  "ops.showBulk": { gets: failingWith(404, ADMIN), asks: () => ({ id: newId() }) },
  "ops.listBulkLetters": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ id: newId() }),
  },
  "ops.pauseBulk": { gets: failingWith(404, ADMIN), asks: () => ({ id: newId() }) },
  "ops.resumeBulk": { gets: failingWith(404, ADMIN), asks: () => ({ id: newId() }) },
  "ops.stopBulk": { gets: failingWith(404, ADMIN), asks: () => ({ id: newId() }) },
  "ops.startCheckup": { gets: ADMIN, asks: () => ({ greet: "admin@example.com" }) },
  "ops.audit": { gets: ADMIN },
  "ops.retention": { gets: ADMIN },
  "ops.problems": { gets: ADMIN },
  "ops.flow": { gets: ADMIN },
  "ops.pauses": { gets: ADMIN },
  "ops.pause": {
    gets: failingWith(422, ADMIN),
    asks: () => ({ service: "nobody", reason: "A test." }),
  },
  "ops.resume": { gets: failingWith(422, ADMIN), asks: () => ({ service: "nobody" }) },
  "ops.queues": { gets: ADMIN },
  "ops.metrics": { gets: ADMIN },
  "ops.overview": { gets: ADMIN },
  "ops.selfCheck": { gets: ADMIN },
  "ops.nodes": { gets: ADMIN },
  "ops.jobs": { gets: ADMIN },
  "ops.runSchedule": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ service: "tickets", kind: "nightly" }),
  },
  "ops.listWaitingJobs": { gets: ADMIN, asks: () => ({ kind: "sla" }) },
  "ops.runWaitingJob": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ service: "tickets", kind: "sla", key: newId() }),
  },
  "ops.cancelWaitingJob": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ service: "tickets", kind: "sla", key: newId(), reason: "Old." }),
  },
  "ops.listFailedJobs": { gets: ADMIN },
  "ops.retryFailedJob": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ service: "tickets", id: newId() }),
  },
  "ops.discardFailedJob": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ service: "tickets", id: newId(), reason: "Old." }),
  },
  "ops.names": { gets: ADMIN, asks: ({ managerId }) => ({ ids: managerId }) },
  "ops.relays": { gets: ADMIN },
  "ops.listFailedRows": { gets: ADMIN },
  "ops.retryFailedRow": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ service: "tickets", id: newId() }),
  },
  "ops.discardFailedRow": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ service: "tickets", id: newId(), reason: "Old." }),
  },
  "ops.listFailedDeliveries": { gets: ADMIN },
  "ops.retryFailedDelivery": {
    gets: failingWith(404, ADMIN),
    asks: () => ({ channel: "email", id: newId() }),
  },
  "ops.republish": { gets: ADMIN, asks: () => ({ ...LAST_HOUR, dryRun: true }) },
};
