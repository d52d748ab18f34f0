import type { Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { type CountDoc, counts } from "../repository.ts";

/** `{day}|{buildingId}|{eventType}` */
const KEY = /^\d{4}-\d{2}-\d{2}\|[^|]*\|.+$/;

interface CountParams {
  buildingId?: string;
  eventType?: string;
  from?: string;
  to?: string;
}

const dayOf = (time: string): string => new Date(time).toISOString().slice(0, 10);

const countsOf = ({
  buildingId,
  eventType,
  from,
  to,
}: CountParams): Filter<CountDoc> => ({
  ...(buildingId !== undefined && { buildingId }),
  ...(eventType !== undefined && { eventType }),
  // Days are UTC dates; both limits are included.
  ...((from !== undefined || to !== undefined) && {
    day: {
      ...(from !== undefined && { $gte: dayOf(from) }),
      ...(to !== undefined && { $lte: dayOf(to) }),
    },
  }),
});

export const dailyCounts = implement("analytics.dailyCounts", ({ params, store }) =>
  findPage(counts(store.db), countsOf(params), params, ({ _id, ...count }) => count, {
    form: KEY,
  }),
);

export const buildingCounts = implement(
  "analytics.buildingCounts",
  async ({ params, actor, store }) => {
    const { id: buildingId, ...range } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    const filter = countsOf({ buildingId, ...range });
    const view = ({ day, eventType, count }: CountDoc) => ({ day, eventType, count });
    return findPage(counts(store.db), filter, params, view, {
      form: KEY,
    });
  },
);
