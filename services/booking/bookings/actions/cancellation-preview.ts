import { implement } from "#shared/domain/implement";
import { findBooking } from "../../repository.ts";
import { previewCancel } from "../decisions.ts";

export const cancellationPreview = implement(
  "booking.cancellationPreview",
  async ({ params, actor, store, now }) => {
    const booking = await findBooking(store.db, params.id, actor);
    const { until, ...refund } = previewCancel(booking, actor, now);
    return { ...refund, currency: booking.currency, until: until?.toISOString() ?? null };
  },
);
