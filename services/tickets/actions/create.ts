import type { Tx } from "#backbone";
import { NotFoundError, newId } from "#backbone/basics";
import { matching, readTogether } from "#backbone/support";
import { type Actor, isKey, isStaffOf } from "#shared/actor";
import { toReportedDanger } from "#shared/danger/kinds";
import { buildNamesQuery } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { alertStaff } from "../alarm.ts";
import { tryUseAlarmQuota } from "../alarm-limit.ts";
import { buildDangerFields, detectDangers } from "../danger.ts";
import { NotYourStepError, ReporterNotResidentError } from "../errors.ts";
import { publishAssigned, publishCreated } from "../events.ts";
import {
  buildCalendar,
  buildDefaultSettings,
  getTargets,
  SERVICE_SETTINGS,
  type ServiceSettingsDoc,
} from "../hours/service.ts";
import { newTicket, type TicketOrigin } from "../model.ts";
import { loadTicketNames } from "../names.ts";
import { allocateTicketNumber, insertTicket } from "../repository.ts";
import type { Caller, Source } from "../schemas.ts";
import { loadSite, type Site } from "../site.ts";
import { assignToTeam, NO_ASSIGNMENT, TEAMS, type TeamDoc } from "../teams/team.ts";
import { setFirstTimers } from "../timers.ts";
import { viewTicket } from "../views.ts";

const SYSTEM_ACTOR_ID = "system:tickets";

export const create = implement("tickets.create", async (context) => {
  const { params, actor, call, store, now } = context;
  const { reporterId = actor.userId, caller, source, isEmergency, ...fields } = params;
  const site = await loadSite(store.db, call, params.unitId, reporterId);
  checkReporter(site, actor, { reporterId, caller, source });
  const { buildingId } = site;
  const recordedById = reporterId === actor.userId ? null : actor.userId;
  const {
    services,
    teams,
    named: nameDocs,
  } = await readTogether(store, {
    services: matching<ServiceSettingsDoc>(SERVICE_SETTINGS, { _id: buildingId }),
    teams: matching<TeamDoc>(TEAMS, { buildingId, categories: params.category }),
    named: buildNamesQuery([buildingId, params.unitId, reporterId, actor.userId]),
  });
  const [settings = buildDefaultSettings(buildingId)] = services;
  const [team] = teams;
  const ticketRefs = {
    buildingId,
    unitId: params.unitId,
    reporterId,
    recordedById,
    assigneeId: null,
  };
  const memberIds = team?.members.map(({ userId }) => userId);
  const names = await loadTicketNames(
    context,
    [{ ...ticketRefs, teamId: team?._id ?? null }],
    memberIds,
    nameDocs,
  );
  const dangers = detectDangers(fields);
  const isDanger = isEmergency ?? dangers.length > 0;
  if (!isEmergency && dangers.length === 0)
    context.deps.dailyLimit.count("tickets", actor, now);
  const report = isDanger ? { ...fields, priority: "urgent" as const } : fields;
  const origin: TicketOrigin = {
    buildingId,
    reporterId,
    recordedById,
    calendar: await buildCalendar(settings, site, now),
    targets: getTargets(settings),
    caller: caller ?? null,
    isForBuilding: !recordedById && (!site.isResident || isKey(actor) || Boolean(caller)),
    ...(isEmergency === false
      ? { deniedDangers: dangers.map(toReportedDanger) }
      : buildDangerFields(dangers)),
    source: source ?? (caller || recordedById ? "phone" : "app"),
  };
  const insert = async (tx: Tx<"tickets">) => {
    const number = await allocateTicketNumber(tx, buildingId);
    const { watcherIds, ...assignment } = team
      ? await assignToTeam(tx, team._id)
      : NO_ASSIGNMENT;
    const ticket = newTicket(newId(), number, report, { ...origin, ...assignment }, now);
    if (isEmergency && dangers.length === 0) {
      ticket.toldDanger = "other";
      ticket.isAlarmWithheld = !(await tryUseAlarmQuota(tx, actor, buildingId));
    }
    insertTicket(tx, ticket);
    publishCreated(tx, ticket, reporterId, watcherIds);
    if (assignment.assigneeId !== null)
      publishAssigned(tx, ticket, assignment.assigneeId, SYSTEM_ACTOR_ID);
    await alertStaff(tx, ticket, names);
    await setFirstTimers(tx, ticket);
    return viewTicket(ticket, names);
  };
  // All new tickets of a building increment the same ticket counter, so concurrent transactions would conflict. With
  // `group`, the transactions for one building run one after the other on this node.
  return store.inTransaction(insert, { group: buildingId });
});

interface ReporterParams {
  reporterId: string;
  caller: Caller | undefined;
  source: Source | undefined;
}

/**
 * Checks that the actor may report this ticket. Residents may report only for themselves, and only where they live.
 * Staff may also report for a resident or a caller.
 * @throws NotFoundError, NotYourStepError, ReporterNotResidentError
 */
function checkReporter(
  { buildingId, isResident }: Site,
  actor: Actor,
  { reporterId, caller, source }: ReporterParams,
): void {
  const isOwnReport = reporterId === actor.userId;
  if (!isStaffOf(actor, buildingId)) {
    if (isKey(actor) || (isOwnReport && !isResident)) throw new NotFoundError("The unit");
    if (!isOwnReport || caller || source)
      throw new NotYourStepError("report a problem for somebody else");
  } else if (!isOwnReport && !isResident) throw new ReporterNotResidentError();
}
