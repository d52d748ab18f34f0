import { identity, mapPage } from "#backbone/contracts";
import { isStaffOf } from "#shared/actor";
import { loadNames } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { buildRepeatFilter } from "../merging/comments.ts";
import { buildReadableFilter, comments, loadVisibleTicket } from "../repository.ts";
import { viewComment } from "../views.ts";

/** Lists a ticket's comments. For callers who are not staff, the database query itself excludes internal comments. */
export const listComments = implement("tickets.listComments", async (context) => {
  const { params, actor, store } = context;
  const { id } = params;
  const ticket = await loadVisibleTicket(store.db, id, actor);
  const visibilityFilter = isStaffOf(actor, ticket.buildingId)
    ? {}
    : { visibility: "public" as const };
  // Staff and the contractor also get the comments of the ticket's duplicates.
  const readableFilter = await buildReadableFilter(store.db, ticket, actor);
  const repeatFilter = await buildRepeatFilter(store.db, id, readableFilter);
  const page = await findPage(
    comments(store.db),
    { ...readableFilter, ...visibilityFilter, ...repeatFilter },
    params,
    identity,
  );
  const names = await loadNames(context, {
    people: page.items.map(({ authorId }) => authorId),
  });
  return mapPage(page, (comment) => viewComment(comment, names));
});
