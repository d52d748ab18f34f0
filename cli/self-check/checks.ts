/** The checks of the self-check. They measure with the functions of `doctor`. */
import { existsSync, statfsSync, statSync } from "node:fs";
import { hostname } from "node:os";
import { dirname } from "node:path";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "#backbone/basics";
import type { Health, Problem } from "#backbone/operations";
import type { Env } from "#shared/settings/env";
import { type BackupDoc, findLatestBackup } from "../../services/ops/backups.ts";
import type { Fault } from "../../services/ops/self-check.ts";
import { countFailedWork } from "../doctor/failed-work.ts";
import { checkMail } from "../doctor/mail.ts";
import { isFilling, MAX_AGE_HOURS } from "../doctor/storage.ts";
import type { Databases } from "../installation/transaction.ts";
import { findUpdates } from "../servers/updates.ts";
import {
  areNodesReady,
  describeReadiness,
  type HealthUrls,
  hasStarted,
  isOutage,
  listProblems,
  NODE_NOT_READY,
} from "../supervisor/readiness.ts";
import { describeFailure } from "../terminal/say.ts";

export interface Round extends HealthUrls {
  /** undefined: the gateway does not answer. */
  health: Health | undefined;
  connect: () => Promise<Databases>;
  now: number;
}

/** @returns undefined if it can't tell */
export type Check = (round: Round) => Promise<Fault[] | undefined>;

export interface Server {
  env: Env;
  dataDir: string;
  binDir: string;
  /** NODE_ID, if it is set. */
  machine?: string | undefined;
}

/** These checks would find the same on every machine, so only the leader makes them. */
export const isShared = (check: string): boolean =>
  ["outages", "progress", "backup", "failed work", "mail"].includes(check);

export const createChecks = ({
  env,
  dataDir,
  binDir,
}: Server): Record<string, Check> => ({
  service: async ({ health, url, nodeUrls }) =>
    url ? judgeService(health) : judgeNodes(nodeUrls),
  servers: async ({ health }) =>
    health && listOutages(health).filter(isOfServer).map(toOutageFault),
  outages: async ({ health }) => health && judgeOutages(health),
  progress: async ({ health }) => health && judgeProgress(health),
  disk: async () => judgeDisk(dataDir),
  backup: async ({ connect, now }) => {
    const latest = await loadBackup(await connect());
    return latest ? judgeBackup(latest, now) : [];
  },
  "backup disk": async ({ connect }) => {
    const latest = await loadBackup(await connect());
    return latest ? judgeBackupDisk(latest, dataDir) : [];
  },
  "failed work": cache(MINUTE_MS, async ({ connect }) =>
    (await countFailedWork(await connect())).map(({ code, service, count }) => ({
      code,
      subject: service,
      amount: count,
    })),
  ),
  updates: cache(DAY_MS, async () => {
    const detail = (await findUpdates(binDir)).map(({ finding }) => finding).join(", ");
    return detail ? [{ code: "update_due", subject: "", detail }] : [];
  }),
  mail: cache(DAY_MS, async () =>
    env.SMTP_URL
      ? checkMail(env, undefined).then(
          () => [],
          (error: unknown) => [toMailFault(error)],
        )
      : [],
  ),
});

const loadBackup = ({ client, prefix }: Databases): Promise<BackupDoc | null> =>
  findLatestBackup(client.db(`${prefix}_ops`));

export const toMailFault = (error: unknown): Fault => ({
  code: "mail_failed",
  subject: "",
  detail: describeFailure(error),
});

/** For costly checks. A fault is looked at again within ten minutes, so that its end is seen. */
function cache(ms: number, check: Check): Check {
  let last: { until: number; faults: Fault[] | undefined } | undefined;
  return async (round) => {
    if (last && round.now < last.until) return last.faults;
    const faults = await check(round);
    const validMs = faults?.length === 0 ? ms : Math.min(ms, 10 * MINUTE_MS);
    last = { until: round.now + validMs, faults };
    return faults;
  };
}

const listOutages = (health: Health | undefined): Problem[] =>
  listProblems(health).filter(isOutage);
const isOfServer = ({ subject }: Problem): boolean =>
  ["mongodb", "rabbitmq"].includes(subject);

/** An outage often ends by itself, so it is `not_ready`, which has a grace period. The other problems have had theirs. */
const toOutageFault = (problem: Problem): Fault => toFault("not_ready", problem);

/** For a service that names no cause. */
export const judgeService = (health: Health | undefined): Fault[] =>
  hasStarted(health) || listOutages(health).length > 0
    ? []
    : [{ code: "not_ready", subject: "", detail: describeReadiness(health) }];

const judgeNodes = async (urls: Round["nodeUrls"]): Promise<Fault[]> =>
  (await areNodesReady(urls))
    ? []
    : [{ code: "not_ready", subject: "", detail: NODE_NOT_READY }];

/** While a server is away, health names no other outage. */
export function judgeOutages(health: Health): Fault[] | undefined {
  const outages = listOutages(health);
  return outages.some(isOfServer) ? undefined : outages.map(toOutageFault);
}

/** Without a relay, nobody measures. Failing jobs are told as failed work. */
export const judgeProgress = (health: Health): Fault[] | undefined =>
  health.dependencies.relay.state === "down"
    ? undefined
    : listProblems(health)
        .filter((problem) => !isOutage(problem) && problem.code !== "jobs_failing")
        .map((problem) =>
          problem.code === "paused"
            ? { code: "paused", subject: problem.subject }
            : toFault("no_progress", problem),
        );

/** Each cause is a fault of its own, with its own history. */
const toFault = (code: Fault["code"], problem: Problem): Fault => ({
  code,
  subject: `${problem.subject}, ${problem.code}`,
  detail: `${problem.message}; remedy: ${problem.remedy}`,
});

function judgeDisk(folder: string): Fault[] {
  const space = statfsSync(folder);
  const amount = Math.floor((space.bavail * space.bsize) / 1e8) / 10;
  return isFilling(space) ? [{ code: "disk_low", subject: folder, amount }] : [];
}

export function judgeBackup({ at, failure }: BackupDoc, now: number): Fault[] {
  const hours = (now - at.getTime()) / HOUR_MS;
  const faults: Fault[] = [];
  if (failure)
    faults.push({ code: "backup_failed", subject: "", detail: failure.reason });
  if (hours > MAX_AGE_HOURS)
    faults.push({ code: "backup_old", subject: "", amount: Math.floor(hours) });
  return faults;
}

function judgeBackupDisk({ place }: BackupDoc, dataDir: string): Fault[] {
  const folder = place?.host === hostname() ? dirname(place.folder) : "";
  const isOtherDisk =
    existsSync(folder) && statSync(folder).dev !== statSync(dataDir).dev;
  return isOtherDisk ? judgeDisk(folder) : [];
}
