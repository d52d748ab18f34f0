import { implement } from "#shared/domain/implement";
import { createTolerantReader } from "#shared/domain/reader";
import { awaitingOf } from "../start/awaiting.ts";
import { claimsOf, loadIncidents, offersOf, postsOf, ticketsOf } from "../start/news.ts";
import { listDangers, workOf } from "../start/work.ts";

export const start = implement("stream.start", async ({ actor, call }) => {
  const reader = createTolerantReader(call);
  const [
    unread,
    posts,
    tickets,
    incidents,
    awaiting,
    offers,
    claims,
    dangers,
    work,
    next,
  ] = await Promise.all([
    reader.one("stream.unread", {}),
    postsOf(reader),
    ticketsOf(reader),
    loadIncidents(reader, actor),
    awaitingOf(reader, actor.userId),
    offersOf(reader),
    claimsOf(reader),
    listDangers(reader, actor),
    workOf(reader, actor),
    reader.one("booking.getNext", { userId: actor.userId }),
  ]);
  const incomplete = reader.hasMissed();
  const booked = next?.booking && { nextBooking: next.booking };
  return {
    unread,
    posts,
    tickets,
    ...(incidents.length > 0 && { incidents }),
    awaiting,
    ...booked,
    offers,
    claims,
    dangers,
    work,
    incomplete,
  };
});
