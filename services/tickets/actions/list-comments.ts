import { identity, mapPage } from "#backbone/contracts";
import { isStaffOf } from "#shared/actor";
import { namesOf } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { comments, findVisible } from "../repository.ts";
import { viewComment } from "../views.ts";

/** The query itself excludes internal comments. */
export const listComments = implement("tickets.listComments", async (context) => {
  const { params, actor, store } = context;
  const { id } = params;
  const ticket = await findVisible(store.db, id, actor);
  const seen = isStaffOf(actor, ticket.buildingId)
    ? {}
    : { visibility: "public" as const };
  const page = await findPage(
    comments(store.db),
    { ticketId: id, ...seen },
    params,
    identity,
  );
  const names = await namesOf(context, {
    people: page.items.map(({ authorId }) => authorId),
  });
  return mapPage(page, (comment) => viewComment(comment, names));
});
