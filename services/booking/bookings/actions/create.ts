import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { requireBilling } from "#shared/installation/optional-services";
import { viewBooking } from "../../model.ts";
import { namesOfBookings } from "../../names.ts";
import { findBookable } from "../../repository.ts";
import { inTurn } from "../book.ts";
import { bookerFor } from "../booker.ts";
import { makeBooking } from "../make.ts";
import { checkSpan, readSpan } from "../period.ts";

export const create = implement("booking.create", async (context) => {
  const { params, actor, store, now } = context;
  const resource = await findBookable(store.db, params.resourceId, actor);
  if (resource.price > 0) requireBilling(context.registry, "A booking with a price");
  const span = checkSpan(resource, readSpan(params, resource.timeZone), now);
  const { buildingId } = resource;
  const booker = await bookerFor(context, buildingId, params.userId);
  const names = await namesOfBookings(context, [{ ...booker, buildingId }]);
  const id = newId();
  return inTurn(store, resource, span, async (tx) =>
    viewBooking(await makeBooking(tx, { id, resource, booker, span }), names),
  );
});
