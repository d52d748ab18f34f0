import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { createResourceViewer } from "../../pictures/pictures.ts";
import { canSeeResources, resources } from "../../repository.ts";

export const listResources = implement("booking.listResources", async (context) => {
  const { params, actor, store } = context;
  const { id: buildingId, kind } = params;
  if (!canSeeResources(actor, buildingId)) throw new NotFoundError("The building");
  return findPage(
    resources(store.db),
    { buildingId, ...(kind && { kind }) },
    params,
    await createResourceViewer(context),
  );
});
