import type { Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { type CountDoc, counts } from "../repository.ts";

/**
 * Matches the id of a daily count, `{day}|{buildingId}|{eventType}`. It validates the paging cursor, which contains
 * such an id.
 */
const COUNT_ID_PATTERN = /^\d{4}-\d{2}-\d{2}\|[^|]*\|.+$/;

interface CountParams {
  buildingId?: string;
  eventType?: string;
  from?: string;
  to?: string;
}

const toUtcDay = (time: string): string => new Date(time).toISOString().slice(0, 10);

const buildCountFilter = ({
  buildingId,
  eventType,
  from,
  to,
}: CountParams): Filter<CountDoc> => ({
  ...(buildingId !== undefined && { buildingId }),
  ...(eventType !== undefined && { eventType }),
  // The range is compared by UTC date, and includes both the first and the last day.
  ...((from !== undefined || to !== undefined) && {
    day: {
      ...(from !== undefined && { $gte: toUtcDay(from) }),
      ...(to !== undefined && { $lte: toUtcDay(to) }),
    },
  }),
});

export const dailyCounts = implement("analytics.dailyCounts", ({ params, store }) =>
  findPage(
    counts(store.db),
    buildCountFilter(params),
    params,
    ({ _id, ...count }) => count,
    {
      form: COUNT_ID_PATTERN,
    },
  ),
);

export const buildingCounts = implement(
  "analytics.buildingCounts",
  async ({ params, actor, store }) => {
    const { id: buildingId, ...range } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    const filter = buildCountFilter({ buildingId, ...range });
    const view = ({ day, eventType, count }: CountDoc) => ({ day, eventType, count });
    return findPage(counts(store.db), filter, params, view, {
      form: COUNT_ID_PATTERN,
    });
  },
);
