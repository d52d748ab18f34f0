/** The laws that must hold after each step of a history: what the tickets say, and who was notified of the step. */
import { isDeepStrictEqual } from "node:util";
import { HOMES, isActive, isFinal, isLive, ROLES } from "./house.ts";

export function law(name: string, isKept: unknown, seen: unknown = ""): void {
  if (!isKept) throw new Error(`This law is broken: ${name}. ${JSON.stringify(seen)}`);
}
export const same = (name: string, actual: unknown, expected: unknown): void =>
  law(name, isDeepStrictEqual(actual, expected), { actual, expected });

/** Returns the indexes of a ticket and of the duplicates that follow it. */
export const listFollowers = ({ tickets }, index: number): number[] =>
  tickets.flatMap((ticket, other) =>
    other === index || (ticket.mergedInto?.id === tickets[index].id && !isFinal(ticket))
      ? [other]
      : [],
  );
export function findMainIndex({ tickets }, index: number): number {
  const mainId = tickets[index].mergedInto?.id ?? tickets[index].id;
  return tickets.findIndex(({ id }) => id === mainId);
}
export const listGroup = (state, index: number) =>
  listFollowers(state, findMainIndex(state, index));

/** Returns true if the ticket is about the reporter's present flat, or about the lift of the building where they live. */
export function livesThere({ house, tickets, state }, index: number): boolean {
  const { home } = tickets[index].reporter;
  return (
    Boolean(home) && ["L", home].includes(house.findPlace(state.tickets[index].unitId))
  );
}

export function checkStep(history, step): void {
  const told = (who, ticket, pattern = /./) =>
    step.notices.filter(
      ({ userId, subject, template }) =>
        userId === who.id &&
        (!ticket || subject?.id === ticket.id) &&
        pattern.test(template),
    ).length;
  const context = {
    ...step,
    history,
    told,
    after: history.state,
    isByResident: step.who.name in HOMES,
  };
  for (const index of history.tickets.keys()) {
    checkTicket(history, index);
    if (step.before.tickets[index]) checkChange(context, index);
  }
  checkMessages(context);
  checkReplyMarks(context);
  checkDangers(context);
  for (const [index, job] of history.state.jobs.entries())
    if (job.status !== step.before.jobs[index]?.status) checkJob(context, job);
  for (const booking of history.state.bookings) {
    const old = step.before.bookings.find(({ id }) => id === booking.id);
    const booker = history.house.findPerson(booking.userId);
    if (
      booker &&
      !booker.isGone &&
      booker !== step.who &&
      (old?.status !== booking.status || old.from !== booking.from)
    )
      same("the booker is told once of another's change", told(booker, booking), 1);
  }
}

function checkTicket(history, index: number): void {
  const { house, state } = history;
  const ticket = state.tickets[index];
  const { reporter } = history.tickets[index];
  same(
    "a ticket has its place's name",
    ticket.unitName,
    house.places[house.findPlace(ticket.unitId)].name,
  );
  if (isFinal(ticket)) return;
  law(
    "the assignee has a role",
    !ticket.assigneeId || house.findPerson(ticket.assigneeId).role,
  );
  const main = state.tickets[findMainIndex(state, index)];
  const pickShared = ({ status, visitAt, assigneeId, teamId }) => ({
    status,
    visitAt,
    assigneeId,
    teamId,
  });
  law("a duplicate's main ticket is on the desk", !main.mergedInto);
  same("a duplicate follows its main ticket", pickShared(ticket), pickShared(main));
  if (livesThere(history, index))
    law("a resident is not marked as moved out", !ticket.reporterLeft, index);
  if (!reporter.home && !reporter.isGone)
    law("a former resident is marked as moved out", ticket.reporterLeft, index);
  if (isActive(ticket) && !ticket.mergedInto)
    for (const { dueAt, metAt, breachedAt } of ticket.sla)
      if (!metAt && Math.abs(new Date(dueAt) - house.clock()) > 60_000)
        same(
          "a deadline is reported as missed exactly if it has passed",
          breachedAt !== null,
          new Date(dueAt) < house.clock(),
        );
  if (ticket.status === "deferred")
    law("a deferral ends on time", new Date(ticket.deferUntil) > house.clock());
  const openJobs = state.jobs.filter(
    (job) => job.isOpen && listFollowers(state, index).includes(job.index),
  );
  if (openJobs.length > 0)
    law(
      "a ticket names an open job of itself or its duplicates",
      openJobs.some(({ id }) => id === ticket.jobId),
      index,
    );
}

function checkChange(
  { history, who, verb, days, resolveDuplicates, before, after, told, isByResident },
  index: number,
): void {
  const [old, ticket, { reporter }] = [
    before.tickets[index],
    after.tickets[index],
    history.tickets[index],
  ];
  const assignee = history.house.findPerson(ticket.assigneeId);
  const isVisitChanged =
    ticket.visitAt !== old.visitAt &&
    (ticket.visitAt || new Date(old.visitAt) > history.house.clock());
  const isNewsToReporter = who !== reporter && !reporter.isGone;
  if (isVisitChanged && isNewsToReporter && livesThere(history, index))
    same(
      "a resident is told once when a visit is set, moved or ended",
      told(
        reporter,
        ticket,
        isLive(ticket) || ticket.status === "cancelled" ? /^visit/ : /status_changed/,
      ) > 0,
      true,
    );
  law(
    "a resident is told of a visit at most once",
    told(reporter, ticket, /^visit/) <= 1,
  );
  if (!reporter.home)
    law("a former resident is not told of visits", !told(reporter, ticket, /^visit/));
  if (ticket.status !== old.status && isNewsToReporter && verb !== "hires the firm") {
    const count = told(reporter, ticket, /status_changed/);
    law(
      "the reporter is told once of a new status",
      days ? count > 0 : count === 1,
      count,
    );
  }
  if (verb === "merges" && isLive(old) && !isLive(ticket))
    law(
      "a merge resolves only by choice, and no danger",
      resolveDuplicates && !old.danger,
    );
  if (old.status === "resolved" && days > 7)
    same("a resolved ticket closes after a week", ticket.status, "closed");
  if (
    isVisitChanged &&
    !ticket.mergedInto &&
    !old.mergedInto &&
    assignee &&
    assignee !== who
  )
    law("the assignee is told of a visit", told(assignee, ticket));
  if (ticket.mergedInto)
    law(
      "nobody is told that a duplicate was assigned",
      !assignee || !told(assignee, ticket, /assigned/),
    );
  if (!old.mergedInto || ticket.mergedInto || !isLive(ticket)) return;
  same(
    "a separated ticket keeps the main ticket's assignee",
    ticket.assigneeId,
    before.tickets[findMainIndex(before, index)].assigneeId,
  );
  if (isByResident)
    for (const staff of listResponsible(history, ticket))
      law(
        "staff are told when a ticket returns to the desk",
        told(staff, ticket),
        staff.name,
      );
}

/** Returns the assignee. If there is none or they are away, also returns the managers and the team's present members. */
function listResponsible({ house, team }, { assigneeId, teamId }) {
  const members = team?.id === teamId ? team.members : [];
  const isAway = ({ awayUntil }) => awayUntil && new Date(awayUntil) > house.clock();
  const needsStandIns =
    !assigneeId ||
    members.some((member) => member.userId === assigneeId && isAway(member));
  const presentIds = members
    .filter((member) => !isAway(member))
    .map(({ userId }) => userId);
  return Object.keys(ROLES)
    .map((name) => house.cast[name])
    .filter(
      ({ id, role }) =>
        role &&
        (id === assigneeId ||
          (needsStandIns && (role === "manager" || presentIds.includes(id)))),
    );
}

function checkMessages({
  history,
  verb,
  index,
  before,
  after,
  told,
  isByResident,
  notices,
  readers,
}): void {
  if (verb === "writes a note") same("a note notifies nobody", notices, []);
  if (verb === "replies" && !isByResident)
    for (const other of listFollowers(before, index)) {
      const { reporter } = history.tickets[other];
      if (!reporter.isGone)
        same(
          "a reporter is told once of an answer, and after a move-out only of one addressed to them",
          told(reporter, after.tickets[other], /commented/),
          Number(readers.includes(other)),
        );
    }
  if (isByResident && ["replies", "reopens"].includes(verb))
    for (const staff of listResponsible(
      history,
      after.tickets[findMainIndex(after, index)],
    ))
      same(
        "the responsible staff are told once of a resident's message",
        told(
          staff,
          after.tickets[index],
          verb === "replies" ? /commented/ : /status_changed/,
        ),
        1,
      );
}

/** `history.waiting` has the tickets whose reporter has written, and has had no answer that they can read. */
function checkReplyMarks({
  history: { waiting },
  verb,
  index,
  before,
  after,
  isByResident,
}): void {
  const isPhotoReply =
    verb === "sends a photo" &&
    (before.tickets[index].mergedInto || before.tickets[index].sla[0].metAt);
  if (isByResident && (isPhotoReply || ["replies", "reopens", "cancels"].includes(verb)))
    waiting.add(index);
  if (
    !isByResident &&
    (isPhotoReply ||
      ["replies", "sets a visit", "reopens", "declares a false alarm"].includes(verb))
  )
    for (const other of listFollowers(before, index)) waiting.delete(other);
  for (const [other, ticket] of after.tickets.entries())
    if (
      !isLive(ticket) &&
      ticket.status !== before.tickets[other]?.status &&
      verb !== "merges"
    )
      waiting.delete(other);
  for (const [other, ticket] of after.tickets.entries())
    if (!isFinal(ticket) && !ticket.mergedInto)
      same(
        "the desk marks a ticket exactly while a reporter waits",
        [other, Boolean(ticket.awaitsReply)],
        [other, listFollowers(after, other).some((member) => waiting.has(member))],
      );
}

/** `history.alarms` has the tickets that have alerted the staff, and on which staff have not acted since. */
function checkDangers({
  history: { alarms },
  verb,
  index,
  before,
  after,
  notices,
}): void {
  if (
    ["declares a false alarm", "defers", "resolves", "completes the job"].includes(
      verb,
    ) ||
    (verb === "cancels" &&
      isFinal(after.tickets[index]) &&
      before.tickets[index].danger &&
      !notices.some(({ variables }) => variables?.mainNumber))
  )
    for (const member of listGroup(before, index)) alarms.delete(member);
  for (const [other, ticket] of after.tickets.entries()) {
    if (isFinal(ticket) && verb === "cancels" && other === index) alarms.delete(other);
    if (
      notices.some(
        ({ template, subject }) =>
          template === "danger_alert" && subject.id === ticket.id,
      )
    )
      alarms.add(other);
  }
  for (const other of alarms) {
    const main = after.tickets[findMainIndex(after, other)];
    law(
      "a danger stays on the desk until staff act",
      isActive(main) && main.danger,
      other,
    );
  }
}

function checkJob({ history, days, before, after, told }, job): void {
  const group = listGroup(before, job.index);
  const [old, ticket] = [before, after].map(
    ({ tickets }) => tickets[findMainIndex(before, job.index)],
  );
  const isLast = !after.jobs.some((other) => other.isOpen && group.includes(other.index));
  const residents = isFinal(old)
    ? []
    : group.filter((index) => livesThere(history, index));
  if (job.status === "booked")
    for (const index of residents)
      same(
        "a resident is told once that a firm comes",
        told(history.tickets[index].reporter, null, /visit_booked/),
        1,
      );
  if (job.status === "completed" && isLive(old)) {
    const isDangerUnchecked = days && old.danger;
    same(
      "the last job resolves its tickets, unless it ends a danger unseen",
      !isLive(ticket),
      isLast && !isDangerUnchecked,
    );
  }
  if (job.status !== "cancelled") return;
  if (old.status === "resolved")
    same("calling off a firm leaves a ticket resolved", ticket.status, "resolved");
  else if (isLive(old) && isLast)
    same("calling off the last firm reopens a ticket", ticket.status, "open");
  for (const index of residents)
    same(
      "a resident is told once that the firm is called off",
      told(history.tickets[index].reporter, after.tickets[index]),
      1,
    );
}
