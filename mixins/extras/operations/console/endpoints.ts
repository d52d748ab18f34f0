/** Maps each HTTP request of the console's pages to the name of the request that `askCluster` carries out for it. */
import { unescape as decode } from "node:querystring";

/** The first match wins, so a fixed path such as `/dead-letters/count` must come before `/dead-letters/:id`. */
const ENDPOINTS = Object.entries({
  "GET /health": "health",
  "GET /flow": "flow",
  "GET /pauses": "pauses",
  "POST /pauses": "pause",
  "POST /pauses/resume": "resume",
  "GET /queues": "queues",
  "GET /relays": "relays",
  "GET /stale-bindings": "listStaleBindings",
  "POST /stale-bindings/remove": "removeStaleBindings",
  "GET /outbox/failed": "listFailedRows",
  "POST /outbox/republish": "republish",
  "POST /outbox/:service/:id/retry": "retryFailedRow",
  "POST /outbox/:service/:id/discard": "discardFailedRow",
  "GET /jobs": "jobs",
  "POST /jobs/run": "runSchedule",
  "GET /jobs/waiting": "listWaitingJobs",
  "POST /jobs/waiting/run": "runWaitingJob",
  "POST /jobs/waiting/cancel": "cancelWaitingJob",
  "GET /jobs/failed": "listFailedJobs",
  "POST /jobs/:service/:id/retry": "retryFailedJob",
  "POST /jobs/:service/:id/discard": "discardFailedJob",
  "GET /dead-letters": "listDeadLetters",
  "GET /dead-letters/groups": "groupDeadLetters",
  "GET /dead-letters/count": "countDeadLetters",
  "GET /dead-letters/:id": "showDeadLetter",
  "PATCH /dead-letters/:id": "editDeadLetter",
  "POST /dead-letters/:id/replay": "replayDeadLetter",
  "POST /dead-letters/:id/discard": "discardDeadLetter",
  "POST /dead-letters/:id/restore": "restoreDeadLetter",
  "GET /audit": "audit",
  "POST /replays": "startReplay",
  "POST /discards": "startDiscard",
  "POST /restores": "startRestore",
  "GET /replays": "listBulk",
  "GET /replays/:id": "showBulk",
  "GET /replays/:id/letters": "listBulkLetters",
  "POST /replays/:id/pause": "pauseBulk",
  "POST /replays/:id/resume": "resumeBulk",
  "POST /replays/:id/stop": "stopBulk",
}).map(([route, requestName]) => ({
  pattern: new RegExp(`^${route.replace(/:(\w+)/g, "(?<$1>[^/]+)")}$`),
  requestName,
}));

export function findEndpoint(
  method: string | undefined,
  path: string,
): { requestName: string; params: object } | undefined {
  for (const { pattern, requestName } of ENDPOINTS) {
    const match = pattern.exec(`${method} ${decode(path)}`);
    if (match) return { requestName, params: { ...match.groups } };
  }
  return undefined;
}
