/**
 * The job that charges fee plans automatically. On the first morning of each period, it creates the draft invoices, and
 * issues them if the plan says so. If a problem such as a missing area prevents that, the job reports it once, and
 * retries every morning until the period ends.
 */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { JOBS, type JobDoc } from "#backbone/operations";
import { isAppError } from "#shared/domain/app-error-regenerator";
import type { LoadContext } from "../../documents/invoices/load-settings.ts";
import { loadSettings } from "../../documents/invoices/repository.ts";
import {
  dayAfter,
  dayToPeriod,
  getNextPeriodStart,
  periodToSpan,
  timestampToDay,
  toMorning,
} from "./calendar.ts";
import { beginIssuing } from "./issue-run.ts";
import { loadChargingContext } from "./load-charging.ts";
import { clipToPlanTerm, type PlanDoc } from "./plan.ts";
import { plans } from "./repository.ts";
import { buildDrafts, type ChargingContext, writeRun } from "./run.ts";

const KIND = "charge-plan";

interface ChargeJobData {
  planId: string;
  period: string;
  timeZone: string;
  /** Whether the managers have already been notified that the plan can't be charged. */
  isTold: boolean;
}

const buildChargeJob = (data: ChargeJobData, day: string) => ({
  kind: KIND,
  key: data.planId,
  data,
  dueAt: toMorning(day, data.timeZone),
});

type Scheduler = Pick<Tx<"billing">, "now" | "reschedule" | "unschedule">;

/** Replaces the plan's timer with one for the next period, or removes it if there is nothing more to charge. */
export function scheduleNextPeriod(
  tx: Scheduler,
  plan: PlanDoc,
  timeZone: string,
): Promise<void> {
  const today = timestampToDay(tx.now.toISOString(), timeZone);
  return schedulePeriod(tx, plan, timeZone, getNextPeriodStart(plan.interval, today));
}

/**
 * Updates the timer that charges a fee plan, after the plan has changed. The existing timer is kept if its period must
 * still be charged automatically. Replacing it would skip a period that is due or that waits for a retry.
 */
export async function rescheduleAfterChange(
  tx: Tx<"billing">,
  plan: PlanDoc,
  timeZone: string,
): Promise<void> {
  const timer = await tx
    .collection<JobDoc<ChargeJobData>>(JOBS)
    .findOne({ _id: `${KIND}/${plan._id}` });
  const span = timer && periodToSpan(plan.interval, timer.data.period);
  if (!plan.automatic || !span || !clipToPlanTerm(plan, span))
    await scheduleNextPeriod(tx, plan, timeZone);
}

/**
 * Sets the plan's timer to the morning of `day`, or of the plan's first day if that is later. Removes the timer if the
 * plan has ended or is not automatic.
 * @param day the first day of a period. It is in the past when the job catches up after downtime.
 */
function schedulePeriod(
  tx: Scheduler,
  { _id: planId, automatic, interval, from, to }: PlanDoc,
  timeZone: string,
  day: string,
): Promise<void> {
  const firstDay = from > day ? from : day;
  if (!automatic || (to !== null && to < firstDay))
    return tx.unschedule({ kind: KIND, key: planId });
  const data = {
    planId,
    period: dayToPeriod(interval, firstDay),
    timeZone,
    isTold: false,
  };
  return tx.reschedule(buildChargeJob(data, firstDay));
}

type PrepareResult =
  | { charging: ChargingContext }
  /** The code of the error that blocks charging. */
  | { problem: string };

async function prepareCharging(
  context: LoadContext,
  plan: PlanDoc,
  period: string,
): Promise<PrepareResult> {
  try {
    const chargingContext = await loadChargingContext(context, plan, period);
    // Builds the draft invoices and throws them away, so that a validation error is caught below and reported as the
    // reason why the plan can't be charged.
    buildDrafts(chargingContext, chargingContext.charges, context.now);
    return { charging: chargingContext };
  } catch (error) {
    // A 5xx error, such as an unavailable service, is rethrown so that the job retries.
    if (isAppError(error) && error.status < 500) return { problem: error.code };
    throw error;
  }
}

export const automaticChargeJob: JobKind<"billing", ChargeJobData> = {
  kind: KIND,
  async run({ data }, { store, call, deps }): Promise<Settle<"billing">> {
    const plan = await plans(store.db).findOne({ _id: data.planId });
    if (!plan?.automatic) return async () => {};
    const context = { db: store.db, call, now: deps.clock() };
    const outcome = await prepareCharging(context, plan, data.period);
    return (tx) => applyOutcome(tx, data, outcome);
  },
  ...untilDone,
};

async function applyOutcome(
  tx: Tx<"billing">,
  data: ChargeJobData,
  outcome: PrepareResult,
): Promise<void> {
  const plan = await plans(tx).findOne({ _id: data.planId });
  // Does nothing if automatic charging was turned off after the job started.
  if (!plan?.automatic) return;
  const { planId, period, isTold: wasNotified } = data;
  const { name, buildingId, automatic, interval } = plan;
  const eventFields = { planId, name, buildingId, period };
  const settings = await loadSettings(tx, buildingId);
  // Prefers the building's current time zone, because it may have been corrected since the job was scheduled.
  const timeZone = settings?.house.timeZone ?? data.timeZone;
  const nextPeriodStart = getNextPeriodStart(
    interval,
    periodToSpan(interval, period)?.to ?? "",
  );
  const aggregate = { aggregateId: planId, aggregateVersion: plan.version };
  if ("problem" in outcome) {
    if (!wasNotified)
      tx.publish(
        "charge_plan.blocked",
        { ...eventFields, code: outcome.problem },
        aggregate,
      );
    const tomorrow = dayAfter(timestampToDay(tx.now.toISOString(), timeZone));
    if (tomorrow >= nextPeriodStart)
      return schedulePeriod(tx, plan, timeZone, nextPeriodStart);
    return tx.reschedule(buildChargeJob({ ...data, timeZone, isTold: true }, tomorrow));
  }
  const { charging: chargingContext } = outcome;
  const { run, addedDrafts } = await writeRun(tx, { ...chargingContext, plan });
  if (automatic === "issue") await beginIssuing(tx, run);
  const payload = {
    ...eventFields,
    runId: run._id,
    invoices: addedDrafts.length,
    total: addedDrafts.reduce((sum, { total }) => sum + total, 0),
    currency: chargingContext.currency,
    isIssued: automatic === "issue",
    open: run.open.length,
  };
  tx.publish("charge_plan.charged", payload, aggregate);
  await schedulePeriod(tx, plan, timeZone, nextPeriodStart);
}
