import { implement } from "#shared/domain/implement";
import { createTolerantReader } from "#shared/domain/reader";
import { loadPendingItems } from "../awaiting.ts";
import {
  loadIncidents,
  loadOwnTickets,
  loadPendingResidencies,
  loadPosts,
  loadUnitOffers,
} from "../news.ts";
import { countWork, listDangers } from "../work.ts";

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
    nextBookingResult,
  ] = await Promise.all([
    reader.get("stream.unread", {}),
    loadPosts(reader),
    loadOwnTickets(reader),
    loadIncidents(reader, actor),
    loadPendingItems(reader, actor.userId),
    loadUnitOffers(reader),
    loadPendingResidencies(reader),
    listDangers(reader, actor),
    countWork(reader, actor),
    reader.get("booking.getNext", { userId: actor.userId }),
  ]);
  const incomplete = reader.isIncomplete();
  const bookingFields = nextBookingResult?.booking && {
    nextBooking: nextBookingResult.booking,
  };
  return {
    unread,
    posts,
    tickets,
    ...(incidents.length > 0 && { incidents }),
    awaiting,
    ...bookingFields,
    offers,
    claims,
    dangers,
    work,
    incomplete,
  };
});
