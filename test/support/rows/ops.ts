/** Rows of the authorization matrix: the routes for operators. */

import { newId } from "#backbone/basics";
import { ADMIN, type Row } from "./row.ts";

const NO_LETTER = { id: `tickets:${"0".repeat(8)}` };
const LAST_HOUR = {
  from: new Date(Date.now() - 3_600_000).toISOString(),
  to: new Date().toISOString(),
};

export const opsRows: Record<string, Row> = {
  "ops.listDeadLetters": { gets: ADMIN },
  "ops.groupDeadLetters": { gets: ADMIN },
  "ops.showDeadLetter": { gets: ADMIN.replace("ok", "404"), asks: () => NO_LETTER },
  "ops.editDeadLetter": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ ...NO_LETTER, payload: {} }),
  },
  "ops.replayDeadLetter": { gets: ADMIN.replace("ok", "404"), asks: () => NO_LETTER },
  "ops.discardDeadLetter": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ ...NO_LETTER, reason: "Old." }),
  },
  "ops.restoreDeadLetter": { gets: ADMIN.replace("ok", "404"), asks: () => NO_LETTER },
  "ops.countDeadLetters": { gets: ADMIN },
  "ops.startReplay": { gets: ADMIN, asks: () => ({ ids: [NO_LETTER.id] }) },
  "ops.startDiscard": {
    gets: ADMIN,
    asks: () => ({ ids: [NO_LETTER.id], reason: "Old." }),
  },
  "ops.startRestore": { gets: ADMIN, asks: () => ({ ids: [NO_LETTER.id] }) },
  "ops.listBulk": { gets: ADMIN },
  "ops.showBulk": { gets: ADMIN.replace("ok", "404"), asks: () => ({ id: newId() }) },
  "ops.listBulkLetters": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ id: newId() }),
  },
  "ops.pauseBulk": { gets: ADMIN.replace("ok", "404"), asks: () => ({ id: newId() }) },
  "ops.resumeBulk": { gets: ADMIN.replace("ok", "404"), asks: () => ({ id: newId() }) },
  "ops.stopBulk": { gets: ADMIN.replace("ok", "404"), asks: () => ({ id: newId() }) },
  "ops.startCheckup": { gets: ADMIN, asks: () => ({ greet: "admin@example.com" }) },
  "ops.audit": { gets: ADMIN },
  "ops.retention": { gets: ADMIN },
  "ops.problems": { gets: ADMIN },
  "ops.flow": { gets: ADMIN },
  "ops.pauses": { gets: ADMIN },
  "ops.pause": {
    gets: ADMIN.replace("ok", "422"),
    asks: () => ({ service: "nobody", reason: "A test." }),
  },
  "ops.resume": { gets: ADMIN.replace("ok", "422"), asks: () => ({ service: "nobody" }) },
  "ops.queues": { gets: ADMIN },
  "ops.metrics": { gets: ADMIN },
  "ops.overview": { gets: ADMIN },
  "ops.selfCheck": { gets: ADMIN },
  "ops.nodes": { gets: ADMIN },
  "ops.jobs": { gets: ADMIN },
  "ops.listFailedJobs": { gets: ADMIN },
  "ops.retryFailedJob": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ service: "tickets", id: newId() }),
  },
  "ops.discardFailedJob": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ service: "tickets", id: newId(), reason: "Old." }),
  },
  "ops.names": { gets: ADMIN, asks: ({ managerId }) => ({ ids: managerId }) },
  "ops.relays": { gets: ADMIN },
  "ops.listFailedRows": { gets: ADMIN },
  "ops.retryFailedRow": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ service: "tickets", id: newId() }),
  },
  "ops.discardFailedRow": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ service: "tickets", id: newId(), reason: "Old." }),
  },
  "ops.listFailedDeliveries": { gets: ADMIN },
  "ops.retryFailedDelivery": {
    gets: ADMIN.replace("ok", "404"),
    asks: () => ({ channel: "email", id: newId() }),
  },
  "ops.republish": { gets: ADMIN, asks: () => ({ ...LAST_HOUR, dryRun: true }) },
};
