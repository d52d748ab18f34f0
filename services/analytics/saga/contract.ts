/** What operators can do about stuck sagas. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import { command, Id, nullable, oneOf, reference, text } from "#shared/fields";
import { SagaSchema } from "./schemas.ts";

const asked = event({
  subject: Type.Object({ type: oneOf("booking", "quote", "invoice"), id: Id }),
  buildingId: nullable(Type.String()),
  reason: Type.String(),
  actorId: Type.String(),
});

export const sagaEvents = {
  /** The service that owns the overdue step repeats it: timers, payments, refunds. */
  "saga.resumed": asked,
  /** Every service that owns a part undoes it: bookings are cancelled and payments refunded. */
  "saga.compensated": asked,
};

const intervention = { correlationId: reference(1, 200), reason: text(500) };

export const sagaActions = {
  listStuckSagas: action({
    summary: "List bookings, jobs and house fees whose next step is overdue",
    access: "observer",
    params: pagingParams,
    result: pageOf(SagaSchema),
    rest: { method: "GET", path: "/ops/sagas" },
  }),
  resumeSaga: action({
    summary:
      "Repeat the overdue step of a booking, job or house fee; its history shows the result",
    access: "admin",
    params: intervention,
    result: SagaSchema,
    rest: command("/ops/sagas/{correlationId}/resume"),
  }),
  compensateSaga: action({
    summary:
      "Cancel a stuck booking, job or house fee, and refund everything that was paid",
    access: "admin",
    params: intervention,
    result: SagaSchema,
    rest: command("/ops/sagas/{correlationId}/compensate"),
  }),
};
