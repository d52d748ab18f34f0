import { implement } from "#shared/domain/implement";
import { buildDeskQuery } from "../query.ts";
import { computeTotals } from "../totals.ts";

export const totals = implement("tickets.totals", async ({ params, actor, store, now }) =>
  computeTotals(store.db, await buildDeskQuery(store.db, actor, params, now), now),
);
