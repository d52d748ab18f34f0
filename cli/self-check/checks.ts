/**
 * The checks that a production server runs on itself twice a minute. They share their measuring functions with the
 * command `residents doctor`.
 */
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
import { checkRabbitData } from "../doctor/rabbitmq.ts";
import { isAlmostFull, MAX_BACKUP_AGE_HOURS } from "../doctor/storage.ts";
import type { Databases } from "../installation/transaction.ts";
import { rabbitFolder } from "../servers/rabbitmq.ts";
import { readSetAsideTime } from "../servers/rabbitmq-recovery.ts";
import { findUpdates } from "../servers/updates.ts";
import {
  areNodesReady,
  describeReadiness,
  type HealthUrls,
  hasStarted,
  isOutage,
  NODE_NOT_READY,
} from "../supervisor/readiness.ts";
import { Advice } from "../terminal/report.ts";
import { describeFailure } from "../terminal/say.ts";

export interface CheckContext extends HealthUrls {
  /** The gateway's health report, or undefined if this machine has no gateway or the gateway does not respond. */
  health: Health | undefined;
  connect: () => Promise<Databases>;
  now: number;
}

/** A check returns the faults that it has found, or undefined if it can't determine them at the moment. */
export type Check = (context: CheckContext) => Promise<Fault[] | undefined>;

export interface SelfCheckOptions {
  env: Env;
  dataDir: string;
  binDir: string;
  /** The name of this machine, which is the setting NODE_ID if that is set. */
  machine?: string | undefined;
}

/**
 * Returns whether a check gives the same result on every machine of the cluster. Only one machine, the leader, runs
 * these checks.
 */
export const isClusterWide = (check: string): boolean =>
  ["outages", "progress", "backup", "failed work", "mail"].includes(check);

export const createChecks = ({
  env,
  dataDir,
  binDir,
}: SelfCheckOptions): Record<string, Check> => ({
  service: async ({ health, url, nodeUrls }) =>
    url ? findServiceFaults(health) : findNodeFaults(nodeUrls),
  servers: async ({ health }) =>
    health && listOutages(health).filter(isServerProblem).map(toOutageFault),
  outages: async ({ health }) => health && findOutageFaults(health),
  progress: async ({ health }) => health && findProgressFaults(health),
  disk: async () => findDiskFaults(dataDir),
  "RabbitMQ data": ({ now }) => findRabbitDataFaults(dataDir, now),
  backup: async ({ connect, now }) => {
    const latestBackup = await loadBackup(await connect());
    return latestBackup ? findBackupFaults(latestBackup, now) : [];
  },
  "backup disk": async ({ connect }) => {
    const latestBackup = await loadBackup(await connect());
    return latestBackup ? findBackupDiskFaults(latestBackup, dataDir) : [];
  },
  "failed work": cacheCheck(MINUTE_MS, async ({ connect }) =>
    (await countFailedWork(await connect())).map(({ code, service, count }) => ({
      code,
      subject: service,
      amount: count,
    })),
  ),
  updates: cacheCheck(DAY_MS, async () => {
    const detail = (await findUpdates(binDir)).map(({ finding }) => finding).join(", ");
    return detail ? [{ code: "update_due", subject: "", detail }] : [];
  }),
  mail: cacheCheck(DAY_MS, async () =>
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

/**
 * Wraps an expensive check so that its result is reused for `ttlMs`. A result with faults is reused for at most ten
 * minutes, so that a fix is noticed soon.
 */
function cacheCheck(ttlMs: number, check: Check): Check {
  let cachedResult: { until: number; faults: Fault[] | undefined } | undefined;
  return async (context) => {
    if (cachedResult && context.now < cachedResult.until) return cachedResult.faults;
    const faults = await check(context);
    const validMs = faults?.length === 0 ? ttlMs : Math.min(ttlMs, 10 * MINUTE_MS);
    cachedResult = { until: context.now + validMs, faults };
    return faults;
  };
}

const listOutages = (health: Health | undefined): Problem[] =>
  health?.problems.filter(isOutage) ?? [];
const isServerProblem = ({ subject }: Problem): boolean =>
  ["mongodb", "rabbitmq"].includes(subject);

/**
 * Converts an outage into a `not_ready` fault. Faults with that code are e-mailed only after a grace period, because
 * outages often end without help. Other kinds of problem get no grace period, because the health report lists them only
 * after they have lasted a while.
 */
const toOutageFault = (problem: Problem): Fault => toFault("not_ready", problem);

/**
 * Returns a general `not_ready` fault if Residents is not ready and the health report names no outage as the cause.
 * Named outages are reported by other checks.
 */
export const findServiceFaults = (health: Health | undefined): Fault[] =>
  hasStarted(health) || listOutages(health).length > 0
    ? []
    : [{ code: "not_ready", subject: "", detail: describeReadiness(health) }];

const findNodeFaults = async (urls: CheckContext["nodeUrls"]): Promise<Fault[]> =>
  (await areNodesReady(urls))
    ? []
    : [{ code: "not_ready", subject: "", detail: NODE_NOT_READY }];

/**
 * Returns a fault for each outage in the health report. While MongoDB or RabbitMQ is down, the report lists no other
 * outages, so the result is undefined (unknown).
 */
export function findOutageFaults(health: Health): Fault[] | undefined {
  const outages = listOutages(health);
  return outages.some(isServerProblem) ? undefined : outages.map(toOutageFault);
}

/**
 * Returns faults for events or jobs that are stalled or paused. The `relay` service measures this progress, so the
 * result is undefined (unknown) while that service is down. Failing jobs are left out, because the check "failed work"
 * reports them.
 */
export const findProgressFaults = (health: Health): Fault[] | undefined =>
  health.dependencies.relay.state === "down"
    ? undefined
    : health.problems
        .filter((problem) => !isOutage(problem) && problem.code !== "jobs_failing")
        .map((problem) =>
          problem.code === "paused"
            ? { code: "paused", subject: problem.subject }
            : toFault("no_progress", problem),
        );

/**
 * Converts a problem of the health report into a fault. The subject includes the problem's code, so that each cause is
 * tracked and reported separately.
 */
const toFault = (code: Fault["code"], problem: Problem): Fault => ({
  code,
  subject: `${problem.subject}, ${problem.code}`,
  detail: `${problem.message}; remedy: ${problem.remedy}`,
});

function findDiskFaults(folder: string): Fault[] {
  const space = statfsSync(folder);
  const freeGb = Math.floor((space.bavail * space.bsize) / 1e8) / 10;
  return isAlmostFull(space)
    ? [{ code: "disk_low", subject: folder, amount: freeGb }]
    : [];
}

/** Reports damaged data until they are set aside, and then for one more day. */
const findRabbitDataFaults = (dataDir: string, now: number): Promise<Fault[]> =>
  checkRabbitData(dataDir).then(
    () => [],
    (error: unknown) => {
      const isSetAside = error instanceof Advice;
      if (isSetAside && now - (readSetAsideTime(rabbitFolder(dataDir)) ?? 0) > DAY_MS)
        return [];
      const subject = `rabbitmq, ${isSetAside ? "data_set_aside" : "data_damaged"}`;
      return [{ code: "no_progress", subject, detail: describeFailure(error) }];
    },
  );

export function findBackupFaults({ at, failure }: BackupDoc, now: number): Fault[] {
  const hours = (now - at.getTime()) / HOUR_MS;
  const faults: Fault[] = [];
  if (failure)
    faults.push({ code: "backup_failed", subject: "", detail: failure.reason });
  if (hours > MAX_BACKUP_AGE_HOURS)
    faults.push({ code: "backup_old", subject: "", amount: Math.floor(hours) });
  return faults;
}

function findBackupDiskFaults({ place }: BackupDoc, dataDir: string): Fault[] {
  const folder = place?.host === hostname() ? dirname(place.folder) : "";
  const isOtherDisk =
    existsSync(folder) && statSync(folder).dev !== statSync(dataDir).dev;
  return isOtherDisk ? findDiskFaults(folder) : [];
}
