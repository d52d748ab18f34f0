import { implement } from "#shared/domain/implement";
import { buildDeskQuery } from "../query.ts";
import { computeTotals } from "../totals.ts";

export const totals = implement("tickets.totals", ({ params, actor, store, now }) =>
  computeTotals(store.db, buildDeskQuery(actor, params, now), now),
);
