import { implement } from "#shared/domain/implement";
import { readerOf } from "#shared/domain/reader";
import { awaitingOf } from "../start/awaiting.ts";
import { claimsOf, offersOf, postsOf, ticketsOf } from "../start/news.ts";
import { listDangers, workOf } from "../start/work.ts";

export const start = implement("stream.start", async ({ actor, call }) => {
  const reader = readerOf(call);
  const [unread, posts, tickets, awaiting, offers, claims, dangers, work, next] =
    await Promise.all([
      reader.one("stream.unread", {}),
      postsOf(reader),
      ticketsOf(reader),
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
    awaiting,
    ...booked,
    offers,
    claims,
    dangers,
    work,
    incomplete,
  };
});
