/** Updates the clocks of open tickets after a change of service hours or targets, in portions. */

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
import { recalculate, type Service, TARGET_H } from "../sla.ts";
import { FINAL } from "../states.ts";
import { setTimers } from "../timers.ts";
import { calendarOf, serviceOf, targetsOf } from "./service.ts";

const RECALCULATE = "recalculate";
/** Number of tickets per transaction. */
const PORTION = 100;
const SYSTEM = "system:tickets";
const BY = {
  actorId: SYSTEM,
  reason: REASONS.serviceChanged,
};

interface Portion {
  buildingId: string;
  /** The last ticket of the previous portion. */
  after: string;
}

export const recalculation = (buildingId: string, after = ""): NewJob<Portion> => ({
  kind: RECALCULATE,
  key: `${buildingId}/${after}`,
  data: { buildingId, after },
});

/** undefined: the building does not exist. */
async function serviceNow(
  { store, call }: JobTools<"tickets">,
  buildingId: string,
  now: Date,
): Promise<Service | undefined> {
  const settings = await serviceOf(store.db, buildingId);
  try {
    const calendar = await calendarOf(
      settings,
      await call("residency.hoursOf", { buildingId }),
      now,
    );
    return { calendar, targets: targetsOf(settings) };
  } catch (error) {
    if (isAppError(error) && error.status === 404) return undefined;
    throw error;
  }
}

/** Returns undefined if nothing changes. The version only increases if a due date has moved. */
export function underService(
  ticket: TicketDoc,
  service: Service,
  now: Date,
): TicketDoc | undefined {
  const before = { calendar: ticket.calendar, targets: ticket.targets ?? TARGET_H };
  if (isDeepStrictEqual(before, service)) return undefined;
  const sla = recalculate(ticket.sla, ticket.priority, before, service, now);
  const isMoved = !isDeepStrictEqual(sla, ticket.sla);
  return {
    ...ticket,
    ...service,
    sla,
    ...(isMoved && { version: ticket.version + 1, updatedAt: now }),
  };
}

async function settlePortion(
  tx: Tx<"tickets">,
  { buildingId, after }: Portion,
  service: Service,
): Promise<void> {
  const open = { buildingId, _id: { $gt: after }, status: { $nin: [...FINAL] } };
  const found = await tickets(tx)
    .find(open, { sort: { _id: 1 }, limit: PORTION })
    .toArray();
  for (const ticket of found) {
    const next = underService(ticket, service, tx.now);
    if (!next) continue;
    await saveTicket(
      tx,
      ticket,
      next,
      next.version === ticket.version ? { actorId: SYSTEM } : BY,
    );
    await setTimers(tx, next);
  }
  const last = found.at(-1);
  if (last && found.length === PORTION)
    await tx.schedule(recalculation(buildingId, last._id));
}

export const recalculateTickets: JobKind<"tickets", Portion> = {
  kind: RECALCULATE,
  run: async ({ data, dueAt }, tools): Promise<Settle<"tickets">> => {
    const service = await serviceNow(tools, data.buildingId, dueAt);
    return async (tx) => {
      if (service) await settlePortion(tx, data, service);
    };
  },
  ...untilDone,
};
