/** Lets operators run a recurring job (a schedule) immediately, and delete a schedule that no node declares any more. */
import type { ActionSchema } from "moleculer";
import type { Backbone } from "../backbone.ts";
import {
  checkedAction,
  requireOperator,
} from "../base/contracts/schema/checked-action.ts";
import { InvalidInputError, NotFoundError } from "../base/util/errors/errors.ts";
import { readDatabases } from "../installation/databases.ts";
import { describePause } from "../installation/pauses.ts";
import { RunNowParams } from "../jobs/action-schemas.ts";
import { ScheduleBusyError } from "../jobs/errors.ts";
import { requestRun } from "../jobs/schedule.ts";
import { deleteSchedule, REPEAT_KEY, readSchedules } from "../jobs/stored-schedules.ts";
import { getBackbone } from "./backbone-of-service.ts";

export const jobsRunNow: ActionSchema = checkedAction(
  RunNowParams,
  async ({ self, service, ctx, params: { kind } }) => {
    const actorId = requireOperator(ctx, "Running a schedule requires an actor.");
    const { database, reports, pauses, store, clock } = getBackbone(self);
    const [schedule] = await readSchedules(database(service), reports, { service, kind });
    if (!schedule || schedule.state === "removed")
      throw new NotFoundError(`The schedule ${kind} of ${service}`);
    await pauses.refresh();
    const pause = pauses.find({ service, kind });
    if (pause) throw new ScheduleBusyError(describePause(pause));
    const dueAt = clock();
    const job = { kind, key: `${REPEAT_KEY}${dueAt.toISOString()}/now`, data: { dueAt } };
    if (!(await store(service, { actorId }).inTransaction((tx) => requestRun(tx, job))))
      throw new ScheduleBusyError(
        `A job of the schedule ${kind} is running, or waits for its start or retry. Try again when it has ended.`,
      );
    self.logger.info(`${actorId} has asked for a run of the schedule ${kind}.`);
    return { service, kind, dueAt: dueAt.toISOString() };
  },
);

/**
 * Deletes the stored schedules of a service, or only the schedule of one job type.
 * @returns whether any schedule was deleted
 * @throws InvalidInputError if a running node still declares one of the schedules
 */
export async function retireSchedules(
  backbone: Backbone,
  service: string,
  kind?: string,
): Promise<boolean> {
  const database = (await readDatabases(backbone)).get(service);
  if (!database) return false;
  const db = backbone.client.db(database);
  const schedules = await readSchedules(db, backbone.reports, {
    service,
    ...(kind && { kind }),
  });
  const activeSchedule = schedules.find(({ state }) => state === "active");
  if (activeSchedule)
    throw new InvalidInputError(
      `A node still has the schedule ${activeSchedule.kind} of ${service}. Stop it, and try again.`,
    );
  for (const schedule of schedules) await deleteSchedule(db, schedule);
  return schedules.length > 0;
}
