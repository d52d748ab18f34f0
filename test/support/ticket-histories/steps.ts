/**
 * The steps of random histories. Each function offers the steps that the portal would offer somebody now. It calls
 * `offer(weight, who, verb, run, details)`, and a step without a person or with the weight 0 is left out.
 */
import { DAY_MS, HOUR_MS } from "#backbone/basics";
import { PNG } from "#harness/product";
import {
  FLATS,
  HOMES,
  holdsTime,
  ignoreRejection,
  isActive,
  isFinal,
  isLive,
  overlap,
  ROLES,
} from "./house.ts";
import { listFollowers } from "./step-laws.ts";

const GAS = "It smells strongly of gas.";
const iso = (ms: number) => new Date(ms).toISOString();
let bookedHours = 0;

/** Slots 0 to 2 are two hours long and overlap their neighbours. Slots 3 to 5 are the same on the next day. */
function getSlot({ midnight }, index: number) {
  const from =
    midnight + (3 + Math.floor(index / 3)) * DAY_MS + (10 + (index % 3)) * HOUR_MS;
  return { from: iso(from), to: iso(from + 2 * HOUR_MS) };
}
export const getDay = ({ midnight }, index: number) =>
  iso(midnight + (3 + index) * DAY_MS).slice(0, 10);

/** Chooses the people who may take the next step. */
export function choosePeople({ house: { cast }, pick }) {
  const living = Object.keys(HOMES)
    .map((name) => cast[name])
    .filter(({ home }) => home);
  const allStaff = Object.keys(ROLES)
    .map((name) => cast[name])
    .filter(({ role }) => role);
  const manager = pick(allStaff.filter(({ role }) => role === "manager"));
  return { living, allStaff, manager, resident: pick(living), staff: pick(allStaff) };
}

export function offerTicketSteps(history, people, offer) {
  const { house, pick, state } = history;
  const { resident, staff } = people;
  const place = pick([resident?.home, resident?.home, "L"]);
  const description = `A squeak, ${history.word}. ${pick([GAS, "", "", "", "", "", "", ""])}`;
  const report = (who) => async () => {
    const word = history.newWord();
    const { id } = await house.post(who, "/tickets", {
      unitId: house.places[place].id,
      category: "other",
      title: `Squeak ${word}`,
      description,
      ...(who !== resident && { reporterId: resident.id }),
    });
    history.tickets.push({ id, word, reporter: resident });
  };
  const weight =
    [100, 60, 10][state.tickets.filter((ticket) => !isFinal(ticket)).length] ?? 0;
  offer(weight, resident, `reports at ${place}`, report(resident));
  offer(
    weight / 5,
    resident && staff,
    `records a call of ${resident?.name} at ${place}`,
    report(staff),
  );
  for (const [index, ticket] of state.tickets.entries()) {
    if (isFinal(ticket)) continue;
    const offerOnTicket = (weight, who, verb, run, details) =>
      offer(weight, who, verb, run, { index, ...details });
    offerReporterSteps(history, index, offerOnTicket);
    offerStaffSteps(history, people, index, offerOnTicket);
    if (!ticket.mergedInto) offerDeskSteps(history, people, index, offerOnTicket);
  }
  offerJobSteps(history, offer);
  for (const days of [1, 8])
    offer(
      state.tickets.length > 1 ? 0.7 : 0,
      { name: "time" },
      "passes",
      () => house.clock.advance(days * DAY_MS),
      { days },
    );
  offerTeamSteps(history, people, offer);
}

function bindTicket({ house, tickets, newWord }, index: number) {
  const path = `/tickets/${tickets[index].id}`;
  return {
    path,
    move: (body) => (who) => house.post(who, `${path}/transitions`, body),
    moveWithReason:
      (body, text = "") =>
      async (who, step) => {
        step.word = newWord();
        await house.post(who, `${path}/transitions`, {
          ...body,
          reason: `Because ${step.word}. ${text}`,
        });
      },
    say:
      (visibility, text = "", more = {}) =>
      async (who, step) => {
        step.word = newWord();
        await house.post(who, `${path}/comments`, {
          body: `About ${step.word}. ${text}`,
          visibility,
          ...more,
        });
      },
    edit: (body) => (who) => house.call(who, "PATCH", path, body),
    sendPhoto: (who) =>
      house.call(who, "POST", `${path}/attachments?name=photo.png`, PNG, {
        "content-type": "image/png",
      }),
  };
}

function offerReporterSteps(history, index, offer) {
  const { status } = history.state.tickets[index];
  const { reporter } = history.tickets[index];
  if (reporter.isGone) return;
  const { move, moveWithReason, say, sendPhoto } = bindTicket(history, index);
  offer(1.5, reporter, "replies", say("public"));
  offer(0.3, reporter, "replies", say("public", GAS), { smellsGas: true });
  offer(0.3, reporter, "sends a photo", sendPhoto);
  offer(status === "open" && 1, reporter, "cancels", moveWithReason({ to: "cancelled" }));
  offer(
    status === "open" && 0.3,
    reporter,
    "replies",
    moveWithReason({ to: "cancelled" }, GAS),
    { smellsGas: true, withdraws: true },
  );
  offer(status === "resolved" && 2, reporter, "reopens", moveWithReason({ to: "open" }));
  offer(status === "resolved" && 0.6, reporter, "closes", move({ to: "closed" }));
}

function offerStaffSteps(history, { staff }, index, offer) {
  const { house, pick, state } = history;
  const { id, status, mergedInto, unitId } = state.tickets[index];
  const { move, say, edit } = bindTicket(history, index);
  const main = pick(
    state.tickets.filter(
      (other) =>
        other.id !== id &&
        !isFinal(other) &&
        !other.mergedInto &&
        other.id !== mergedInto?.id,
    ),
  );
  const place = pick(
    Object.keys(house.places).filter(
      (key) => !house.places[key].isRetired && house.places[key].id !== unitId,
    ),
  );
  const group = listFollowers(state, index).map((other) => state.tickets[other]);
  const toFormerReporter = pick([
    true,
    false,
    ...(group.some(({ hasWrittenSinceLeaving }) => hasWrittenSinceLeaving)
      ? []
      : [undefined]),
  ]);
  offer(1, staff, "replies", say("public", "", { toFormerReporter }), {
    toFormerReporter,
  });
  const resolveDuplicates = pick([true, false]);
  offer(0.4, staff, "writes a note", say("internal"));
  offer(
    main && (mergedInto ? 0.5 : 5),
    staff,
    "merges",
    () =>
      house.post(staff, `/tickets/${main.id}/merge`, {
        duplicateIds: [id],
        resolveDuplicates,
      }),
    { into: state.tickets.indexOf(main), resolveDuplicates },
  );
  const separation = {
    to: status === "open" ? "in_progress" : "open",
    ...(status === "resolved" && { reason: "Another matter" }),
  };
  offer(
    mergedInto && 0.7,
    staff,
    separation.reason ? "reopens" : "separates",
    move(separation),
  );
  offer(0.4, staff, "corrects the place", edit({ unitId: house.places[place].id }), {
    place,
  });
}

function offerDeskSteps(history, { staff, allStaff }, index, offer) {
  const { house, pick, state } = history;
  const ticket = state.tickets[index];
  const { path, move, moveWithReason, edit, sendPhoto } = bindTicket(history, index);
  const assign = (assigneeId) => () =>
    house.post(staff, `${path}/assign`, { assigneeId });
  const [assignee, now] = [pick(allStaff), house.clock().getTime()];
  offer(2, staff, "assigns", assign(assignee.id), { to: assignee.name });
  offer(ticket.assigneeId && 0.3, staff, "unassigns", assign(null));
  offer(0.15, staff, "sends a photo", sendPhoto);
  offer(
    ticket.status === "resolved" && 0.6,
    staff,
    "reopens",
    moveWithReason({ to: "open" }),
  );
  if (!isLive(ticket)) return;
  const cancelVisit = pick([true, false]);
  offer(2, staff, "sets a visit", edit({ visitAt: iso(now + 2 * DAY_MS) }));
  offer(ticket.visitAt && 0.7, staff, "cancels the visit", edit({ visitAt: null }));
  offer(ticket.status === "open" && 0.4, staff, "starts", move({ to: "in_progress" }));
  offer(
    isActive(ticket) && 0.7,
    staff,
    "defers",
    move({ to: "deferred", deferUntil: iso(now + 5 * DAY_MS), cancelVisit }),
    { cancelVisit },
  );
  offer(ticket.status === "deferred" && 0.7, staff, "resumes", move({ to: "open" }));
  offer(
    1,
    staff,
    "resolves",
    move({ to: "resolved", resolution: "Oiled.", skipStart: true }),
  );
  offer(0.2, staff, "cancels", moveWithReason({ to: "cancelled" }));
  const priority = pick(["low", "normal", "high", "urgent"]);
  offer(
    ticket.danger ? 1.5 : 0.5,
    staff,
    "sets the priority",
    (who) => edit({ priority })(who).catch(ticket.danger ? ignoreRejection : undefined),
    { priority },
  );
  const falseAlarm = { message: "Nothing was found.", toFormerReporter: false };
  offer(ticket.danger && 1, staff, "declares a false alarm", () =>
    house.post(staff, `${path}/false-alarm`, falseAlarm),
  );
  offer(
    history.hasFirm && !ticket.jobId && 8,
    house.cast.max,
    "hires the firm",
    async (max) => {
      // The job lies far ahead, so that the passing days don't end it.
      const from = history.midnight + 100 * DAY_MS + (bookedHours++ % 24) * HOUR_MS;
      const request = {
        userId: house.cast.pat.id,
        title: "A repair",
        description: "Please oil it.",
        ticketId: ticket.id,
      };
      const quote = await house.post(max, `/buildings/${house.id}/quotes`, request);
      await house.post(house.cast.pat, `/quotes/${quote.id}/offers`, {
        lines: [{ text: "Oil", amount: 8000 }],
        from: iso(from),
        to: iso(from + HOUR_MS),
      });
      const { jobId } = await house.post(max, `/quotes/${quote.id}/accept`, {
        offerVersion: 1,
        onAccount: true,
      });
      history.jobs.push({ id: jobId, index, startsAt: iso(from) });
    },
  );
}

function offerJobSteps(history, offer) {
  const { house, state, pick } = history;
  const { max, pat } = house.cast;
  for (const { id, index, status } of state.jobs.filter(({ isOpen }) => isOpen)) {
    const move = (who, to, reason?) =>
      house.post(who, `/jobs/${id}/transitions`, { to, reason });
    const isBooked = status === "booked";
    offer(isBooked && 0.7, pat, "delivers", () => move(pat, "delivered"), { index });
    offer(
      isBooked && 1.5,
      pick([max, pat]),
      "calls off",
      (who) => move(who, "cancelled", "Called off"),
      { index },
    );
    offer(
      1.5,
      max,
      "completes the job",
      async () => {
        if (isBooked) await move(pat, "delivered");
        await move(max, "completed");
      },
      { index },
    );
    offer(
      !isFinal(state.tickets[index]) && 0.7,
      pat,
      "replies",
      bindTicket(history, index).say("public"),
      { index },
    );
  }
}

function offerTeamSteps(history, { manager, allStaff }, offer) {
  const { house, pick, team } = history;
  const caretakers = allStaff.filter(({ role }) => role === "staff");
  const [away, assigns] = [pick([undefined, ...caretakers]), pick([true, false])];
  const members = caretakers.map((who) => ({
    userId: who.id,
    ...(who === away && { awayUntil: iso(house.clock().getTime() + 4 * DAY_MS) }),
  }));
  const weight = history.tickets.length === 0 && !team ? 60 : 0.4;
  offer(
    weight,
    manager,
    "sets up the team",
    async () => {
      const fields = { name: "Caretakers", categories: ["other"], members, assigns };
      history.team = await (team
        ? house.call(manager, "PATCH", `/teams/${team.id}`, fields)
        : house.post(manager, `/buildings/${house.id}/teams`, fields));
    },
    { away: away?.name, assigns },
  );
}

export function offerBookingSteps(history, people, offer) {
  const { house, pick, state, room, closedDays } = history;
  const { resident, staff, manager } = people;
  const slot = pick([0, 1, 2, 3, 4, 5]);
  const wanted = { resourceId: room.id, ...getSlot(history, slot) };
  const weight = closedDays.length > 0 ? 0.3 : state.bookings.some(holdsTime) ? 1 : 30;
  offer(3 * weight, resident, "books", () => house.post(resident, "/bookings", wanted), {
    slot,
  });
  offer(
    0.7 * weight,
    resident && staff,
    "books",
    () => house.post(staff, "/bookings", { ...wanted, userId: resident.id }),
    { slot, for: resident?.name },
  );
  offer(
    weight,
    resident,
    "books a series",
    () =>
      house.post(resident, "/booking-series", {
        ...wanted,
        ...getSlot(history, slot % 3),
        every: "day",
        count: 2,
        skipConflicts: true,
      }),
    { slot: slot % 3 },
  );
  for (const [index, booking] of state.bookings.entries())
    if (holdsTime(booking))
      offerBookingChanges(history, people, booking, (weight, who, verb, run) =>
        offer(weight, who, verb, run, { booking: index }),
      );
  for (const { id, who, status } of state.waits) {
    offer(status === "offered" && 2, who, "accepts", () =>
      house.post(who, `/waiting/${id}/accept`),
    );
    offer(status === "offered" && 0.5, { name: "time" }, "passes", () =>
      house.clock.advance(3 * HOUR_MS),
    );
    offer(["waiting", "offered"].includes(status) && 0.5, who, "stops waiting", () =>
      house.call(who, "DELETE", `/waiting/${id}`),
    );
  }
  const change = (body, days) => async () => {
    await house.call(manager, "PATCH", `/resources/${room.id}`, {
      affected: "cancel",
      reason: "Painting",
      ...body,
    });
    history.closedDays = days.map((day) => getDay(history, day));
  };
  const day = pick([0, 1]);
  const closing =
    closedDays.length === 0 &&
    (state.waits.some(({ status }) => status === "offered") ? 4 : 0.5);
  offer(
    closing,
    manager,
    "closes a day",
    change({ exceptions: [{ date: getDay(history, day), hours: [] }] }, [day]),
    { day },
  );
  offer(
    closing / 2,
    manager,
    "closes the room",
    change({ status: "inactive" }, [0, 1, 2]),
  );
  offer(
    closedDays.length > 0 && 4,
    manager,
    "opens the room",
    change({ status: "active", exceptions: [] }, []),
  );
}

function offerBookingChanges(history, { living, staff, manager }, booking, offer) {
  const { house, pick } = history;
  const booker = house.findPerson(booking.userId);
  const send = (verb, body?) => (who) =>
    house.post(who, `/bookings/${booking.id}/${verb}`, body);
  const slots = [0, 1, 2, 3, 4, 5].map((index) => getSlot(history, index));
  const [newSlot, wanted] = [
    pick(slots),
    pick(slots.filter((slot) => overlap(slot, booking))),
  ];
  const isAwaited = history.state.waits.some(
    (wait) => wait.status === "waiting" && overlap(wait, booking),
  );
  offer(
    isAwaited ? 5 : 1,
    pick([booker, staff]),
    "cancels a booking",
    send("cancel", { reason: "No need" }),
  );
  offer(1.5, pick([booker, staff]), `moves to ${newSlot.from}`, send("move", newSlot));
  offer(wanted && 3, pick(living.filter((who) => who !== booker)), "waits", async (who) =>
    history.waits.push({
      ...(await house.post(who, `/resources/${history.room.id}/waiting`, wanted)),
      who,
    }),
  );
  offer(booking.seriesId && 0.5, booker, "ends the series", () =>
    house.post(booker, `/booking-series/${booking.seriesId}/cancel`, {
      reason: "No need",
    }),
  );
  offer(
    booking.status === "pending_approval" && 1.5,
    manager,
    "approves",
    send("approve"),
  );
  offer(
    booking.status === "pending_approval" && 0.7,
    manager,
    "rejects",
    send("reject", { reason: "No" }),
  );
}

/** Offers the changes of people and flats. Their weights add up to about 7. */
export function offerLifeSteps(
  { house, pick, state, newWord },
  { living, allStaff, manager },
  offer,
) {
  const { cast, places, admin } = house;
  const isInvolved = ({ id }) =>
    [...state.tickets, ...state.bookings].some((item) =>
      [item.reporterId, item.userId, item.assigneeId].includes(id),
    );
  const pickInvolved = (people) => pick(people.filter(isInvolved)) ?? pick(people);
  const [mover, leaver] = [
    pickInvolved(living),
    pickInvolved(allStaff.filter((who) => who !== cast.max)),
  ];
  const homeless = pick(
    Object.keys(HOMES)
      .map((name) => cast[name])
      .filter(({ home, isGone }) => !home && !isGone),
  );
  const flats = FLATS.filter((flat) => !places[flat].isRetired);
  const [flat, retiredFlat] = [
    pick(flats.filter((other) => other !== mover?.home)),
    FLATS.find((other) => places[other].isRetired),
  ];
  const newHome = flats.includes(HOMES[homeless?.name]) ? HOMES[homeless.name] : flat;
  const erased = pick([mover, mover, leaver]);
  offer(mover && 2, manager, `moves ${mover?.name} out`, () => house.moveOut(mover));
  offer(mover && 1, manager, `moves ${mover?.name} to ${flat}`, async () => {
    const { id } = await house.post(manager, `/residencies/${mover.residencyId}/move`, {
      unitId: places[flat].id,
    });
    Object.assign(mover, { residencyId: id, home: flat });
  });
  offer(1.5, homeless, `moves into ${newHome}`, () => house.moveIn(homeless, newHome));
  offer(leaver && 1, cast.max, `dismisses ${leaver?.name}`, async () => {
    await house.call(
      admin,
      "DELETE",
      `/users/${leaver.id}/roles/${leaver.role}?buildingId=${house.id}`,
    );
    leaver.role = undefined;
  });
  offer(erased && 0.3, cast.max, `erases ${erased?.name}`, async () => {
    await house.call(admin, "DELETE", `/users/${erased.id}`);
    Object.assign(erased, { isGone: true, home: undefined, role: undefined });
  });
  offer(0.5, manager, `renames ${flat}`, async () => {
    const name = `Flat ${newWord()}`;
    await house.call(manager, "PATCH", `/units/${places[flat].id}`, { name });
    places[flat].name = name;
  });
  offer(mover && !retiredFlat && 0.4, manager, `retires ${mover?.home}`, async () => {
    const { home } = mover;
    const path = `/units/${places[home].id}`;
    const { affected } = await house.get(manager, `${path}/retirement-preview`);
    await house.post(manager, `${path}/retire`, { affected });
    places[home].isRetired = true;
    for (const who of living.filter((other) => other.home === home)) who.home = undefined;
  });
  offer(retiredFlat && 3, manager, `restores ${retiredFlat}`, () =>
    house.restore(retiredFlat),
  );
}
