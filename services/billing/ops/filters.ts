/** The filters that the operators' lists share. Pure. */
import { DAY_MS, firstIdAt, later } from "#backbone/basics";

interface DeadLetterParams<S> {
  buildingId?: string;
  status?: S;
  from?: string;
  to?: string;
}

/** Ids begin with their time of creation, so their index serves the days. @param key the field with the id */
export function filterOf<S extends string>(
  { buildingId, status, from, to }: DeadLetterParams<S>,
  key = "_id",
) {
  const days = {
    ...(from !== undefined && { $gte: firstIdAt(new Date(from)) }),
    ...(to !== undefined && { $lt: firstIdAt(later(new Date(to), DAY_MS)) }),
  };
  return {
    ...(buildingId !== undefined && { buildingId }),
    ...(status !== undefined && { status }),
    ...((from ?? to) !== undefined && { [key]: days }),
  };
}
