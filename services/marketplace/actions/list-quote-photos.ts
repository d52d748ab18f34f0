import { can } from "#shared/access/rights";
import { implement } from "#shared/domain/implement";
import { canSee, OPEN_STATUSES } from "../quotes/model.ts";
import { findVisible, QUOTE } from "../repository.ts";

/**
 * Lists the photos of the ticket that a quote is for, so that the provider can estimate the work. The photos may show
 * somebody's home, so they are returned only while the quote is open. The provider who gets the job can then read the
 * ticket itself.
 */
export const listQuotePhotos = implement(
  "marketplace.listQuotePhotos",
  async ({ params, actor, store, call }) => {
    const { ticketId, status, buildingId } = await findVisible(
      store.db,
      QUOTE,
      params.id,
      (quote) => canSee(quote, actor),
    );
    if (
      ticketId === null ||
      !OPEN_STATUSES.includes(status) ||
      !can(actor, "visit", buildingId)
    )
      return { items: [] };
    return call("tickets.listPhotos", { id: ticketId });
  },
);
