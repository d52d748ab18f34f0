import { identity, mapPage } from "#backbone/contracts";
import { isStaffOf } from "#shared/actor";
import { loadNames } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { comments, filterReadable, findVisible } from "../repository.ts";
import { viewComment } from "../views.ts";

/** The query itself excludes internal comments. */
export const listComments = implement("tickets.listComments", async (context) => {
  const { params, actor, store } = context;
  const { id } = params;
  const ticket = await findVisible(store.db, id, actor);
  const seen = isStaffOf(actor, ticket.buildingId)
    ? {}
    : { visibility: "public" as const };
  // A duplicate's copies would repeat the ticket's own comments.
  const $or = [{ ticketId: id }, { copyOf: { $exists: false } }];
  const page = await findPage(
    comments(store.db),
    { ...(await filterReadable(store.db, ticket, actor)), ...seen, $or },
    params,
    identity,
  );
  const names = await loadNames(context, {
    people: page.items.map(({ authorId }) => authorId),
  });
  return mapPage(page, (comment) => viewComment(comment, names));
});
