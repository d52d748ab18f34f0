import { identity, mapPage } from "#backbone/contracts";
import { namesOf } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { type HistoryDoc, history, namedIn, viewEntry } from "../history.ts";
import { findVisible } from "../repository.ts";

export const listHistory = implement("tickets.listHistory", async (context) => {
  const { params, actor, store } = context;
  await findVisible(store.db, params.id, actor);
  const page = await findPage(
    history(store.db),
    { ticketId: params.id },
    params,
    identity<HistoryDoc>,
  );
  const names = await namesOf(context, namedIn(page.items));
  return mapPage(page, (entry) => viewEntry(entry, names));
});
