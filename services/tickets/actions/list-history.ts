import { identity, mapPage } from "#backbone/contracts";
import { loadNames } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { type Change, type HistoryDoc, history, namedIn, viewEntry } from "../history.ts";
import { seesVisits } from "../model.ts";
import { findVisible } from "../repository.ts";

export const listHistory = implement("tickets.listHistory", async (context) => {
  const { params, actor, store } = context;
  const ticket = await findVisible(store.db, params.id, actor);
  const page = await findPage(
    history(store.db),
    { ticketId: params.id },
    params,
    identity<HistoryDoc>,
  );
  const names = await loadNames(context, namedIn(page.items));
  const isShown = ({ field }: Change): boolean =>
    field !== "visitAt" || seesVisits(actor, ticket);
  return mapPage(page, (entry) =>
    viewEntry({ ...entry, changes: entry.changes.filter(isShown) }, names),
  );
});
