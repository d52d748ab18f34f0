/**
 * Recalculates the deadlines of a building's unfinished tickets after its service hours or targets have changed. Each
 * background job handles one batch, and schedules the next.
 */

import { isDeepStrictEqual } from "node:util";
import {
  type JobKind,
  type JobTools,
  type NewJob,
  type Settle,
  type Tx,
  untilDone,
} from "#backbone";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { REASONS } from "#shared/reasons";
import type { TicketDoc } from "../model.ts";
import { saveTicket, tickets } from "../repository.ts";
import { CLOCKS, recalculate, type ServiceLevel } from "../sla.ts";
import { FINAL_STATUSES } from "../states.ts";
import { setTimers } from "../timers.ts";
import { buildCalendar, getTargets, loadServiceSettings } from "./service.ts";

const JOB_KIND = "recalculate";
/** The number of tickets that are updated in one transaction. */
const BATCH_SIZE = 100;
const SYSTEM_ACTOR_ID = "system:tickets";
const CHANGE_CAUSE = {
  actorId: SYSTEM_ACTOR_ID,
  reason: REASONS.serviceChanged,
};

interface BatchPosition {
  buildingId: string;
  /** The id of the last ticket in the previous batch, or an empty string for the first batch. */
  after: string;
}

export const buildRecalculationJob = (
  buildingId: string,
  afterTicketId = "",
): NewJob<BatchPosition> => ({
  kind: JOB_KIND,
  key: `${buildingId}/${afterTicketId}`,
  data: { buildingId, after: afterTicketId },
});

/**
 * Loads the building's current calendar of service hours and its targets. Returns undefined if the building does not
 * exist.
 */
async function loadServiceLevel(
  { store, call }: JobTools<"tickets">,
  buildingId: string,
  now: Date,
): Promise<ServiceLevel | undefined> {
  const settings = await loadServiceSettings(store.db, buildingId);
  try {
    const calendar = await buildCalendar(
      settings,
      await call("residency.hoursOf", { buildingId }),
      now,
    );
    return { calendar, targets: getTargets(settings) };
  } catch (error) {
    if (isAppError(error) && error.status === 404) return undefined;
    throw error;
  }
}

/**
 * Returns the ticket with the new calendar and targets, or undefined if it already has them. The ticket's version
 * increases only if a deadline changes.
 */
export function applyServiceLevel(
  ticket: TicketDoc,
  serviceLevel: ServiceLevel,
  now: Date,
): TicketDoc | undefined {
  const { calendar, targets } = ticket;
  if (isDeepStrictEqual({ calendar, targets }, serviceLevel)) return undefined;
  const sla = recalculate(ticket, serviceLevel, now);
  const hasDeadlineChanged = CLOCKS.some(
    (name) => sla[name].dueAt.getTime() !== ticket.sla[name].dueAt.getTime(),
  );
  return {
    ...ticket,
    ...serviceLevel,
    sla,
    ...(hasDeadlineChanged && { version: ticket.version + 1, updatedAt: now }),
  };
}

async function recalculateBatch(
  tx: Tx<"tickets">,
  { buildingId, after: afterTicketId }: BatchPosition,
  serviceLevel: ServiceLevel,
): Promise<void> {
  const filter = {
    buildingId,
    _id: { $gt: afterTicketId },
    status: { $nin: [...FINAL_STATUSES] },
  };
  const batch = await tickets(tx)
    .find(filter, { sort: { _id: 1 }, limit: BATCH_SIZE })
    .toArray();
  for (const ticket of batch) {
    const updatedTicket = applyServiceLevel(ticket, serviceLevel, tx.now);
    if (!updatedTicket) continue;
    await saveTicket(
      tx,
      ticket,
      updatedTicket,
      updatedTicket.version === ticket.version
        ? { actorId: SYSTEM_ACTOR_ID }
        : CHANGE_CAUSE,
    );
    await setTimers(tx, updatedTicket);
  }
  const last = batch.at(-1);
  if (last && batch.length === BATCH_SIZE)
    await tx.schedule(buildRecalculationJob(buildingId, last._id));
}

export const recalculateTickets: JobKind<"tickets", BatchPosition> = {
  kind: JOB_KIND,
  run: async ({ data, dueAt }, tools): Promise<Settle<"tickets">> => {
    const serviceLevel = await loadServiceLevel(tools, data.buildingId, dueAt);
    return async (tx) => {
      if (serviceLevel) await recalculateBatch(tx, data, serviceLevel);
    };
  },
  ...untilDone,
};
