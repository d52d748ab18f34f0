import { visibleTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { viewThing } from "../model.ts";

/**
 * Lists the things that the caller may see. The permission check is part of the database query, so no row has to be
 * removed from a page afterwards.
 */
export const list = implement("things.list", ({ params, actor, reads }) => {
  const { status, ...request } = params;
  return reads.page(
    { ...visibleTo(actor, "ownerId"), ...(status !== undefined && { status }) },
    request,
    viewThing,
  );
});
