import type { Tx } from "#backbone";
import { NotFoundError, newId } from "#backbone/basics";
import { matching, readTogether } from "#backbone/support";
import { type Actor, isKey, isStaffOf } from "#shared/actor";
import { toReportedDanger } from "#shared/danger/kinds";
import { buildNamesQuery } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { alertStaff } from "../alarm.ts";
import { claimAlarm } from "../alarm-limit.ts";
import { dangersOf, noteDangers } from "../danger.ts";
import { NotYourStepError, ReporterNotResidentError } from "../errors.ts";
import { publishAssigned, publishCreated } from "../events.ts";
import {
  calendarOf,
  SERVICES,
  type ServiceDoc,
  targetsOf,
  usualService,
} from "../hours/service.ts";
import { newTicket, type Origin } from "../model.ts";
import { namesOfTickets } from "../names.ts";
import { insertTicket, nextNumber } from "../repository.ts";
import type { Caller, Source } from "../schemas.ts";
import { type Site, siteOf } from "../site.ts";
import { NO_DUTY, TEAMS, type TeamDoc, takeDuty } from "../teams/team.ts";
import { setFirstTimers } from "../timers.ts";
import { viewTicket } from "../views.ts";

const SYSTEM = "system:tickets";

export const create = implement("tickets.create", async (context) => {
  const { params, actor, call, store, now } = context;
  const { reporterId = actor.userId, caller, source, isEmergency, ...asked } = params;
  const site = await siteOf(store.db, call, params.unitId, reporterId);
  checkReporter(site, actor, { reporterId, caller, source });
  const { buildingId } = site;
  const recordedById = reporterId === actor.userId ? null : actor.userId;
  const { services, teams, named } = await readTogether(store, {
    services: matching<ServiceDoc>(SERVICES, { _id: buildingId }),
    teams: matching<TeamDoc>(TEAMS, { buildingId, categories: params.category }),
    named: buildNamesQuery([buildingId, params.unitId, reporterId, actor.userId]),
  });
  const [service = usualService(buildingId)] = services;
  const [team] = teams;
  const about = {
    buildingId,
    unitId: params.unitId,
    reporterId,
    recordedById,
    assigneeId: null,
  };
  const members = team?.members.map(({ userId }) => userId);
  const names = await namesOfTickets(
    context,
    [{ ...about, teamId: team?._id ?? null }],
    members,
    named,
  );
  const dangers = dangersOf(asked);
  const isDanger = isEmergency ?? dangers.length > 0;
  const report = isDanger ? { ...asked, priority: "urgent" as const } : asked;
  const origin: Origin = {
    buildingId,
    reporterId,
    recordedById,
    calendar: await calendarOf(service, site, now),
    targets: targetsOf(service),
    caller: caller ?? null,
    ...(isEmergency === false
      ? { deniedDangers: dangers.map(toReportedDanger) }
      : noteDangers(dangers)),
    source: source ?? (caller || recordedById ? "phone" : "app"),
  };
  const insert = async (tx: Tx<"tickets">) => {
    const number = await nextNumber(tx, buildingId);
    const { watcherIds, ...duty } = team ? await takeDuty(tx, team._id) : NO_DUTY;
    const ticket = newTicket(newId(), number, report, { ...origin, ...duty }, now);
    if (isEmergency && dangers.length === 0) {
      ticket.toldDanger = "other";
      ticket.isAlarmWithheld = !(await claimAlarm(tx, actor, buildingId));
    }
    insertTicket(tx, ticket);
    publishCreated(tx, ticket, reporterId, watcherIds);
    if (duty.assigneeId !== null) publishAssigned(tx, ticket, duty.assigneeId, SYSTEM);
    await alertStaff(tx, ticket, names);
    await setFirstTimers(tx, ticket);
    return viewTicket(ticket, names);
  };
  // All tickets of a building write to the same counter.
  return store.inTransaction(insert, { group: buildingId });
});

interface Reported {
  reporterId: string;
  caller: Caller | undefined;
  source: Source | undefined;
}

/** @throws NotFoundError, NotYourStepError, ReporterNotResidentError */
function checkReporter(
  { buildingId, isResident }: Site,
  actor: Actor,
  { reporterId, caller, source }: Reported,
): void {
  const isOwn = reporterId === actor.userId;
  if (!isStaffOf(actor, buildingId)) {
    if (isKey(actor) || (isOwn && !isResident)) throw new NotFoundError("The unit");
    if (!isOwn || caller || source)
      throw new NotYourStepError("report a problem for somebody else");
  } else if (!isOwn && !isResident) throw new ReporterNotResidentError();
}
