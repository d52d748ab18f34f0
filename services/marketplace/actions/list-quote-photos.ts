import { can } from "#shared/access/rights";
import { implement } from "#shared/domain/implement";
import { canSee, OPEN } from "../quotes/model.ts";
import { findVisible, QUOTE } from "../repository.ts";

/** Whoever gets the job sees the ticket itself, so the photos of a home are shown only until the request is decided. */
export const listQuotePhotos = implement(
  "marketplace.listQuotePhotos",
  async ({ params, actor, store, call }) => {
    const { ticketId, status, buildingId } = await findVisible(
      store.db,
      QUOTE,
      params.id,
      (quote) => canSee(quote, actor),
    );
    if (ticketId === null || !OPEN.includes(status) || !can(actor, "visit", buildingId))
      return { items: [] };
    return call("tickets.listPhotos", { id: ticketId });
  },
);
