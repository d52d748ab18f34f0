/** The demo's history is made after `ready`, so it can be stopped anywhere. This file tells the next start to go on. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";

/** It holds the time of the first start, so that a later one continues with the same months. */
export const PENDING_FILE = "demo-pending";

export function scheduleHistory(dataDir: string): void {
  writeFileSync(join(dataDir, PENDING_FILE), new Date().toISOString());
}
