import { identity, mapPage } from "#backbone/contracts";
import { loadNames } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { redactHistoryEntry } from "../former-reporter.ts";
import {
  collectNameIds,
  type HistoryDoc,
  history,
  viewHistoryEntry,
} from "../history.ts";
import { loadVisibleTicket } from "../repository.ts";

export const listHistory = implement("tickets.listHistory", async (context) => {
  const { params, actor, store } = context;
  const ticket = await loadVisibleTicket(store.db, params.id, actor);
  const page = await findPage(
    history(store.db),
    { ticketId: params.id },
    params,
    identity<HistoryDoc>,
  );
  const names = await loadNames(context, collectNameIds(page.items));
  return mapPage(page, (entry) =>
    viewHistoryEntry(redactHistoryEntry(entry, ticket, actor), names),
  );
});
