/** The laws that must hold at the end of a history: all views agree, and everybody reads only what they may. */
import { HOMES, holdsTime, ignoreRejection, isActive, isLive, overlap } from "./house.ts";
import { findMainIndex, law, listGroup, livesThere, same } from "./step-laws.ts";
import { getDay } from "./steps.ts";

const listIds = (items) => items.map(({ id }) => id).sort();
const listOutsiders = ({ cast, oda }) => [
  ...Object.values(cast).filter((who) => !who.isGone && !who.role && who !== cast.pat),
  oda,
];
const countWork = ({ work }, kind: string) =>
  work.find((entry) => entry.kind === kind)?.count ?? 0;

export async function checkTicketViews(history): Promise<void> {
  await checkDesk(history);
  for (const who of listOutsiders(history.house)) await checkReader(history, who);
  const { house, state } = history;
  for (const [index, { id }] of state.tickets.entries()) {
    const thread = await house
      .list(house.cast.pat, `/tickets/${id}/comments`)
      .catch(ignoreRejection);
    same(
      "a firm reads a ticket exactly while it works on it",
      Boolean(thread),
      state.jobs.some((job) => job.isOpen && job.index === index),
    );
    law(
      "a firm reads no internal notes",
      !thread?.some(({ visibility }) => visibility === "internal"),
    );
  }
}

async function checkDesk({ house, state, since, word, log }): Promise<void> {
  const { max } = house.cast;
  const filter = `buildingId=${house.id}&createdFrom=${since}`;
  const list = async (more = "") =>
    listIds(await house.list(max, `/tickets?${filter}${more}`));
  const desk = state.tickets.filter(({ mergedInto }) => !mergedInto);
  const unassigned = desk.filter((ticket) => isActive(ticket) && !ticket.assigneeId);
  same("the desk has all tickets but the duplicates", await list(), listIds(desk));
  same(
    "the filter finds the unassigned tickets",
    await list("&assigneeId=none&status=open,in_progress"),
    listIds(unassigned),
  );
  same(
    "the filter finds the awaited replies",
    await list("&awaitsReply=true"),
    listIds(desk.filter(({ awaitsReply }) => awaitsReply)),
  );
  const { total, byStatus } = await house.get(max, `/tickets/totals?${filter}`);
  same(
    "the totals count the desk",
    [total, byStatus.open ?? 0],
    [desk.length, desk.filter(({ status }) => status === "open").length],
  );
  const [{ tickets: figures }] = (
    await house.get(max, `/overview?buildingIds=${house.id}`)
  ).items;
  same(
    "the overview and the start page count the desk",
    [
      figures.open,
      figures.unassigned,
      countWork(await house.get(max, "/start"), "unassigned_tickets"),
    ],
    [desk.filter(isActive).length, unassigned.length, unassigned.length],
  );
  const found = await house.list(max, `/search?q=${word}&type=ticket`);
  for (const [index, ticket] of state.tickets.entries()) {
    same(
      "the search has each ticket's status",
      found.find(({ id }) => id === ticket.id)?.status,
      ticket.status,
    );
    const thread = await house.list(max, `/tickets/${ticket.id}/comments`);
    for (const step of log.filter(
      (step) => step.verb === "replies" && findMainIndex(state, step.index) === index,
    ))
      same(
        "staff find each reply once on the desk's ticket",
        thread.filter(({ body }) => body.includes(step.word)).length,
        1,
      );
  }
}

async function checkReader(history, who): Promise<void> {
  const { house, state, tickets, log } = history;
  const own = state.tickets.filter((_, index) => tickets[index].reporter === who);
  const found = await house.list(who, `/search?q=${history.word}&type=ticket`);
  const rows = await house.list(who, `/tickets?createdFrom=${history.since}`);
  const notices = log
    .flatMap((step) => step.notices)
    .filter(({ userId }) => userId === who.id);
  same("a list has exactly one's own tickets", listIds(rows), listIds(own));
  same(
    "the search finds exactly one's own tickets",
    listIds(found).filter((id) => !listIds(own).includes(id)),
    [],
  );
  const read = [found, rows];
  for (const [index, ticket] of state.tickets.entries()) {
    const seen = await house.get(who, `/tickets/${ticket.id}`).catch(ignoreRejection);
    same(
      "only the reporter and staff open a ticket",
      Boolean(seen),
      own.includes(ticket),
    );
    if (seen) read.push(await checkOwnTicket(history, index, seen));
    else if (who.name in HOMES)
      law(
        "no resident is notified of another's ticket",
        !notices.some(({ subject }) => subject?.id === ticket.id),
      );
  }
  const text = JSON.stringify([read, who.name in HOMES && notices]);
  const secrets = [
    ...log.filter(
      (step) =>
        step.verb === "writes a note" || (step.who.name in HOMES && step.who !== who),
    ),
    ...tickets.filter(({ reporter }) => reporter !== who),
  ];
  for (const { word } of secrets)
    law(
      "residents read neither notes nor each other",
      !word || !text.includes(word),
      who.name,
    );
}

/** Checks what the reporter sees of a ticket, and returns all that they have read. */
async function checkOwnTicket(history, index: number, seen) {
  const { house, state } = history;
  const [ticket, { reporter }] = [state.tickets[index], history.tickets[index]];
  const path = `/tickets/${ticket.id}`;
  const [thread, past, { visit }, start] = await Promise.all([
    house.list(reporter, `${path}/comments`),
    house.list(reporter, `${path}/history`),
    house.get(reporter, `${path}/visit`),
    house.get(reporter, "/start"),
  ]);
  const pickFacts = ({
    status,
    assigneeName,
    unitName,
    reporterName,
    mergedInto,
    jobId,
  }) => [status, assigneeName, unitName, reporterName, mergedInto, jobId];
  same(
    "the reporter and the desk see the same ticket",
    pickFacts(seen),
    pickFacts(ticket),
  );
  const read = [seen, thread, past, start];
  // An answer is hidden if it was written after a move-out that has lasted since.
  const isHidden = (step) =>
    ticket.reporterLeft &&
    history.log
      .slice(history.log.indexOf(step))
      .every(({ before }) => before.tickets[index]?.reporterLeft);
  for (const step of history.log.filter(
    (step) => step.word && step.who !== reporter && !step.toFormerReporter,
  ))
    if (isHidden(step))
      law(
        "a former resident reads only what is addressed to them",
        !JSON.stringify(read).includes(step.word),
        step.text,
      );
  for (const step of history.log.filter(({ readers }) => readers.includes(index)))
    same(
      "an answer is once in the reporter's thread",
      thread.filter(({ body }) => body.includes(step.word)).length,
      1,
    );
  if (!isLive(ticket)) return read;
  same(
    "the start page shows the ticket's visit",
    start.tickets.find(({ id }) => id === ticket.id)?.visitAt ?? null,
    seen.visitAt,
  );
  const place = house.findPlace(ticket.unitId);
  const hasLeftPlace =
    reporter.home !== place &&
    history.log.some(
      ({ before }) => before.tickets[index] && before.homes[reporter.name] === place,
    );
  if (!reporter.home || hasLeftPlace)
    law(
      "a former resident sees no visit",
      !visit &&
        !(ticket.visitAt && JSON.stringify([seen, past]).includes(ticket.visitAt)),
    );
  if (!livesThere(history, index)) return read;
  same("a resident sees the staff's visit", seen.visitAt, ticket.visitAt);
  const jobs = state.jobs.filter(
    (job) => job.isOpen && listGroup(state, index).includes(job.index),
  );
  if (jobs.length > 0)
    law(
      "a resident sees the firm's visit",
      jobs.some(({ startsAt }) => startsAt === visit?.startsAt),
    );
  return read;
}

async function loadFeedTimes(house, who, body): Promise<string[]> {
  const { id, url } = await house.post(who, "/calendar-feeds", body);
  const { body: text } = await house.rest.get(url.slice(url.indexOf("/calendars/")));
  await house.call(who, "DELETE", `/calendar-feeds/${id}`);
  return [...text.matchAll(/DTSTART\S*:(\d+T\d{4})/g)].map(([, time]) => time).sort();
}
const listTimes = (bookings) =>
  bookings.map(({ from }) => from.replace(/[-:]/g, "").slice(0, 13)).sort();

/** Checks the bookings and the waiting list. It needs no request, so it runs after each step. */
export function checkRoom({ house, state, room, closedDays, log }) {
  const bookings = state.bookings.filter(holdsTime);
  const held = [...bookings, ...state.waits.filter(({ status }) => status === "offered")];
  const isClosed = ({ from }) => closedDays.includes(from.slice(0, 10));
  const isTaken = (span) =>
    isClosed(span) || held.some((other) => other !== span && overlap(span, other));
  for (const span of held)
    law("bookings and offers neither overlap nor lie in a closure", !isTaken(span), span);
  for (const { userId, unitName } of bookings)
    same(
      "a booking names the flat in which its booker lives",
      unitName,
      house.places[house.findPerson(userId).home]?.name,
    );
  for (const wait of state.waits.filter(({ status }) =>
    ["waiting", "offered"].includes(status),
  )) {
    law("no place on the waiting list survives a move-out", wait.who.home);
    if (wait.status === "offered")
      law(
        "an offer is notified",
        log.some(({ notices }) => notices.some(({ subject }) => subject?.id === wait.id)),
      );
    else if (!room.quotaPerWeek) law("a free time is offered", isTaken(wait));
  }
  return { bookings, isTaken };
}

export async function checkRoomViews(history): Promise<void> {
  const { house, room, state } = history;
  const { max } = house.cast;
  const { bookings, isTaken } = checkRoom(history);
  const availability = `/resources/${room.id}/availability?from=${getDay(history, 0)}&to=${getDay(history, 1)}`;
  same(
    "the room's feed has its bookings",
    await loadFeedTimes(house, max, { resourceId: room.id }),
    listTimes(bookings),
  );
  same(
    "the start page counts approvals",
    countWork(await house.get(max, "/start"), "bookings") > 0,
    bookings.some(({ status }) => status === "pending_approval"),
  );
  for (const slot of (await house.get(max, availability)).days.flatMap(
    ({ slots }) => slots,
  ))
    law(
      "a slot is free unless it is booked, offered or closed",
      slot.free > 0 === !isTaken(slot),
      slot,
    );
  for (const who of listOutsiders(house)) {
    const own = state.bookings.filter(({ userId }) => userId === who.id);
    const rows = await house.list(who, `/bookings?updatedSince=${history.since}`);
    same(
      "a list has exactly one's own bookings",
      listIds(rows.filter(({ resourceId }) => resourceId === room.id)),
      listIds(own),
    );
    if (!who.home)
      law(
        "only members see the room",
        !(await house.get(who, availability).catch(ignoreRejection)),
      );
    if (own.length === 0) continue;
    same(
      "a person's feed has their bookings",
      await loadFeedTimes(house, who, {}),
      listTimes(own.filter(holdsTime)),
    );
    const { nextBooking } = await house.get(who, "/start");
    const firstTimes = [holdsTime, ({ status }) => status === "confirmed"].map(
      (isCounted) =>
        own
          .filter(isCounted)
          .map(({ from }) => from)
          .sort()[0],
    );
    law("the start page shows the next booking", firstTimes.includes(nextBooking?.from));
  }
}
