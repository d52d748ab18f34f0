/**
 * Charges plans automatically. On the first morning of each period it writes the drafts, and issues them if the plan
 * says so. A blocking problem is reported once, and the job retries every morning until the period ends.
 */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { JOBS, type JobDoc } from "#backbone/operations";
import { isAppError } from "#shared/domain/app-error-regenerator";
import type { Asking } from "../invoices/load-settings.ts";
import { settingsOf } from "../invoices/repository.ts";
import {
  dayAfter,
  localDay,
  morningOf,
  nextBegin,
  periodOf,
  spanOf,
} from "./calendar.ts";
import { charge } from "./charge.ts";
import { beginIssuing } from "./issue-run.ts";
import { type PlanDoc, windowOf } from "./plan.ts";
import { plans } from "./repository.ts";
import { type Charging, draftsOf, writeRun } from "./run.ts";

const KIND = "charge-plan";

interface Data {
  planId: string;
  period: string;
  timeZone: string;
  /** The manager was already notified that the plan is blocked. */
  isTold: boolean;
}

const jobOf = (data: Data, day: string) => ({
  kind: KIND,
  key: data.planId,
  data,
  dueAt: morningOf(day, data.timeZone),
});

type Timers = Pick<Tx<"billing">, "now" | "reschedule" | "unschedule">;

/** Replaces the plan's timer with one for the next period, or removes it if there is nothing more to charge. */
export function chargeNext(tx: Timers, plan: PlanDoc, timeZone: string): Promise<void> {
  const today = localDay(tx.now.toISOString(), timeZone);
  return chargeFrom(tx, plan, timeZone, nextBegin(plan.interval, today));
}

/** After a change of the plan, a period that is due or waits for something stays the next one. */
export async function followPlan(
  tx: Tx<"billing">,
  plan: PlanDoc,
  timeZone: string,
): Promise<void> {
  const timer = await tx
    .collection<JobDoc<Data>>(JOBS)
    .findOne({ _id: `${KIND}/${plan._id}` });
  const span = timer && spanOf(plan.interval, timer.data.period);
  if (!plan.automatic || !span || !windowOf(plan, span))
    await chargeNext(tx, plan, timeZone);
}

/** @param day the first day of a period; in the past when catching up after downtime */
function chargeFrom(
  tx: Timers,
  { _id: planId, automatic, interval, from, to }: PlanDoc,
  timeZone: string,
  day: string,
): Promise<void> {
  const first = from > day ? from : day;
  if (!automatic || (to !== null && to < first))
    return tx.unschedule({ kind: KIND, key: planId });
  const data = { planId, period: periodOf(interval, first), timeZone, isTold: false };
  return tx.reschedule(jobOf(data, first));
}

type Outcome =
  | { charging: Charging }
  /** The code of the error that blocks charging. */
  | { problem: string };

async function prepare(asking: Asking, plan: PlanDoc, period: string): Promise<Outcome> {
  try {
    const charging = await charge(asking, plan, period);
    // An invoice that can't be drafted blocks the plan too.
    draftsOf(charging, charging.charges, asking.now);
    return { charging };
  } catch (error) {
    // A 5xx error, such as an unavailable service, is rethrown so that the job retries.
    if (isAppError(error) && error.status < 500) return { problem: error.code };
    throw error;
  }
}

export const chargeByItself: JobKind<"billing", Data> = {
  kind: KIND,
  async run({ data }, { store, call, deps }): Promise<Settle<"billing">> {
    const plan = await plans(store.db).findOne({ _id: data.planId });
    if (!plan?.automatic) return async () => {};
    const asking = { db: store.db, call, now: deps.clock() };
    const outcome = await prepare(asking, plan, data.period);
    return (tx) => settle(tx, data, outcome);
  },
  ...untilDone,
};

async function settle(tx: Tx<"billing">, data: Data, outcome: Outcome): Promise<void> {
  const plan = await plans(tx).findOne({ _id: data.planId });
  // Automatic charging was disabled in the meantime.
  if (!plan?.automatic) return;
  const { planId, period, isTold } = data;
  const { name, buildingId, automatic, interval } = plan;
  const about = { planId, name, buildingId, period };
  const settings = await settingsOf(tx).findOne({ _id: buildingId });
  // The building's time zone may have been corrected since.
  const timeZone = settings?.house.timeZone ?? data.timeZone;
  const next = nextBegin(interval, spanOf(interval, period)?.to ?? "");
  const aggregate = { aggregateId: planId, aggregateVersion: plan.version };
  if ("problem" in outcome) {
    if (!isTold)
      tx.publish("charge_plan.blocked", { ...about, code: outcome.problem }, aggregate);
    const tomorrow = dayAfter(localDay(tx.now.toISOString(), timeZone));
    if (tomorrow >= next) return chargeFrom(tx, plan, timeZone, next);
    return tx.reschedule(jobOf({ ...data, timeZone, isTold: true }, tomorrow));
  }
  const { charging } = outcome;
  const { run, added } = await writeRun(tx, { ...charging, plan });
  if (automatic === "issue") await beginIssuing(tx, run);
  const charged = {
    ...about,
    runId: run._id,
    invoices: added.length,
    total: added.reduce((sum, { total }) => sum + total, 0),
    currency: charging.currency,
    isIssued: automatic === "issue",
    open: run.open.length,
  };
  tx.publish("charge_plan.charged", charged, aggregate);
  await chargeFrom(tx, plan, timeZone, next);
}
