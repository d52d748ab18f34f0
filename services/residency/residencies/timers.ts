/**
 * The timers that start a residency on its first day and end it after its last day, and that remind managers of
 * undecided requests to join.
 */
import { type JobKind, type Tx, untilDone } from "#backbone";
import { DAY_MS } from "#backbone/basics";
import {
  publishApproved,
  publishDecisionReminder,
  publishResidenciesClosed,
} from "../events.ts";
import { changeStatus, type ResidencyDoc } from "../model.ts";
import {
  deleteLinkedContacts,
  loadTimeZone,
  residencies,
  saveResidency,
  units,
} from "../repository.ts";
import { endOfDay, startOfDay } from "./stay.ts";

const MOVE_IN_JOB = "move-in";
const MOVE_OUT_JOB = "move-out";
const REMIND_JOB = "remind";
const REMIND_AFTER_MS = 3 * DAY_MS;
const SYSTEM_ACTOR_ID = "system:residency";

interface ResidencyJobData {
  residencyId: string;
}

/**
 * Sets the timers for the residency's first and last day, replacing any earlier timers. Call it after changing the
 * dates or the status.
 */
export async function scheduleStayTimers(
  tx: Tx<"residency">,
  { _id, status, from = null, to = null }: ResidencyDoc,
  timeZone: string,
): Promise<void> {
  const data: ResidencyJobData = { residencyId: _id };
  if (status === "upcoming") {
    // If a manager has cleared the first day, the residency starts immediately.
    const dueAt = from === null ? tx.now : startOfDay(from, timeZone);
    await tx.reschedule({ kind: MOVE_IN_JOB, key: _id, data, dueAt });
  } else await tx.unschedule({ kind: MOVE_IN_JOB, key: _id });
  if (to !== null)
    await tx.reschedule({
      kind: MOVE_OUT_JOB,
      key: _id,
      data,
      dueAt: endOfDay(to, timeZone),
    });
  else await tx.unschedule({ kind: MOVE_OUT_JOB, key: _id });
}

const findResidency = (tx: Tx<"residency">, { residencyId }: ResidencyJobData) =>
  residencies(tx).findOne({ _id: residencyId });

/** Schedules a reminder to the managers, in case they have not decided about this request to join within three days. */
export const scheduleReminder = (
  tx: Tx<"residency">,
  { _id }: ResidencyDoc,
): Promise<void> =>
  tx.schedule({
    kind: REMIND_JOB,
    key: _id,
    data: { residencyId: _id },
    dueAt: new Date(tx.now.getTime() + REMIND_AFTER_MS),
  });

export const remindJob: JobKind<"residency", ResidencyJobData> = {
  kind: REMIND_JOB,
  run:
    async ({ data }) =>
    async (tx) => {
      const joinRequest = await findResidency(tx, data);
      const unit = joinRequest && (await units(tx).findOne({ _id: joinRequest.unitId }));
      if (joinRequest?.status === "pending" && unit)
        publishDecisionReminder(tx, joinRequest, unit);
    },
  ...untilDone,
};

export const moveInJob: JobKind<"residency", ResidencyJobData> = {
  kind: MOVE_IN_JOB,
  run:
    async ({ data }) =>
    async (tx) => {
      const residency = await findResidency(tx, data);
      const unit = residency && (await units(tx).findOne({ _id: residency.unitId }));
      if (residency?.status !== "upcoming" || !unit) return;
      const timeZone = await loadTimeZone(tx, residency);
      // If this job runs late, for example after an outage, the resident's last day may already have passed. The
      // residency is then not started, and the move-out job ends it.
      if (residency.to && endOfDay(residency.to, timeZone) <= tx.now) return;
      const updatedResidency = changeStatus(
        residency,
        "verified",
        { actorId: SYSTEM_ACTOR_ID },
        tx.now,
      );
      await saveResidency(tx, updatedResidency, residency);
      publishApproved(tx, updatedResidency, unit, timeZone);
    },
  ...untilDone,
};

export const moveOutJob: JobKind<"residency", ResidencyJobData> = {
  kind: MOVE_OUT_JOB,
  run:
    async ({ data }) =>
    async (tx) => {
      const residency = await findResidency(tx, data);
      if (residency?.status !== "verified" && residency?.status !== "upcoming") return;
      const updatedResidency = changeStatus(
        residency,
        "ended",
        { actorId: SYSTEM_ACTOR_ID },
        tx.now,
      );
      await saveResidency(tx, updatedResidency, residency);
      await deleteLinkedContacts(tx, updatedResidency);
      await publishResidenciesClosed(tx, [updatedResidency], "ended");
    },
  ...untilDone,
};
