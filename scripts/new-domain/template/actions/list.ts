import { visibleTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { viewThing } from "../model.ts";

/** The permission filter is part of the query. */
export const list = implement("things.list", ({ params, actor, reads }) => {
  const { status, ...request } = params;
  return reads.page(
    { ...visibleTo(actor, "ownerId"), ...(status !== undefined && { status }) },
    request,
    viewThing,
  );
});
