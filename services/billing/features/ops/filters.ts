/** Builds the query filter that the operators' lists share. */
import { DAY_MS, firstIdAt, later } from "#backbone/basics";

interface ListFilters<S> {
  buildingId?: string;
  status?: S;
  from?: string;
  to?: string;
}

/**
 * Builds a query filter by building, status and day of creation. Ids begin with their creation time, so the days become
 * a range of ids, which needs no further index.
 * @param key the name of the field that holds the id
 */
export function buildListFilter<S extends string>(
  { buildingId, status, from, to }: ListFilters<S>,
  key = "_id",
) {
  const idRange = {
    ...(from !== undefined && { $gte: firstIdAt(new Date(from)) }),
    ...(to !== undefined && { $lt: firstIdAt(later(new Date(to), DAY_MS)) }),
  };
  return {
    ...(buildingId !== undefined && { buildingId }),
    ...(status !== undefined && { status }),
    ...((from ?? to) !== undefined && { [key]: idRange }),
  };
}
