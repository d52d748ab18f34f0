import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { resources, seesResources } from "../../repository.ts";
import { viewBookable } from "../resource.ts";

export const listResources = implement(
  "booking.listResources",
  async ({ params, actor, store }) => {
    const { id: buildingId, kind } = params;
    if (!seesResources(actor, buildingId)) throw new NotFoundError("The building");
    return findPage(
      resources(store.db),
      { buildingId, ...(kind && { kind }) },
      params,
      viewBookable,
    );
  },
);
