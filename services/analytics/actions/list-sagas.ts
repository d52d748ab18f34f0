import { earlier } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { sagas, viewSaga } from "../saga/stories.ts";
import { GRACE_MS } from "../saga/story.ts";

const KEY = /^(booking|job|house_fee)\/[0-9a-f-]{36}$/;

export const listStuckSagas = implement(
  "analytics.listStuckSagas",
  ({ params, store, now }) => {
    const late = { until: { $gt: new Date(0), $lt: earlier(now, GRACE_MS) } };
    return findPage(sagas(store.db), late, params, viewSaga, {
      form: KEY,
    });
  },
);
