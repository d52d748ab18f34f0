import { NotFoundError, newId } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { requireBilling } from "#shared/installation/optional-services";
import { publishResource } from "../../events.ts";
import { checkCurrency, resources } from "../../repository.ts";
import { newResource, viewResource } from "../resource.ts";

export const createResource = implement(
  "booking.createResource",
  async ({ params, actor, call, store, registry }) => {
    const { id: buildingId, ...rules } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    if (rules.price) requireBilling(registry, "A price");
    const { timeZone } = await call("residency.getBuilding", { id: buildingId });
    return store.inTransaction(async (tx) => {
      const resource = newResource(newId(), rules, { buildingId, timeZone }, tx.now);
      await checkCurrency(tx, resource);
      resources(tx).later.insertOne(resource);
      publishResource(tx, resource);
      return viewResource(resource);
    });
  },
);
