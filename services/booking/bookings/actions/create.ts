import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { requireBilling } from "#shared/installation/optional-services";
import { viewBooking } from "../../model.ts";
import { loadBookingNames } from "../../names.ts";
import { findActiveResource } from "../../repository.ts";
import { resolveBooker } from "../booker.ts";
import { makeBooking } from "../make.ts";
import { checkSpan, parseSpan } from "../period.ts";
import { inNewBookingTransaction } from "../reserve.ts";

export const create = implement("booking.create", async (context) => {
  const { params, actor, store, now } = context;
  const resource = await findActiveResource(store.db, params.resourceId, actor);
  if (resource.price > 0) requireBilling(context.registry, "A booking with a price");
  const span = checkSpan(resource, parseSpan(params, resource.timeZone), now);
  const { buildingId } = resource;
  const booker = await resolveBooker(context, buildingId, params.userId);
  const names = await loadBookingNames(context, [{ ...booker, buildingId }]);
  const request = { id: newId(), resource, booker, span };
  return inNewBookingTransaction(store, request, async (tx) =>
    viewBooking(await makeBooking(tx, request), names),
  );
});
