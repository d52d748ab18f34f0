/** Lets the parent process enable a crash point in this process while it runs. */
import { armCrashPoint } from "#backbone/support";

export interface CrashRequest {
  crashAt: string;
}

export function serveCrashRequests(): void {
  process.on("message", ({ crashAt }: Partial<CrashRequest>) => {
    if (crashAt === undefined) return;
    process.send?.("armed");
    armCrashPoint(crashAt);
  });
}
