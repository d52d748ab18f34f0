import { earlier } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { sagas, viewSaga } from "../saga/saga-state.ts";
import { OVERDUE_AFTER_MS } from "../saga/story.ts";

const SAGA_ID_PATTERN = /^(booking|job|house_fee)\/[0-9a-f-]{36}$/;

export const listStuckSagas = implement(
  "analytics.listStuckSagas",
  ({ params, store, now }) => {
    const overdueFilter = {
      until: { $gt: new Date(0), $lt: earlier(now, OVERDUE_AFTER_MS) },
    };
    return findPage(sagas(store.db), overdueFilter, params, viewSaga, {
      form: SAGA_ID_PATTERN,
    });
  },
);
