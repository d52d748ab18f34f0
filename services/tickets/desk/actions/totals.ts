import { implement } from "#shared/domain/implement";
import { questionOf } from "../ask.ts";
import { totalsOf } from "../totals.ts";

export const totals = implement("tickets.totals", ({ params, actor, store, now }) =>
  totalsOf(store.db, questionOf(actor, params, now), now),
);
