/**
 * The actions and events with which operators handle stuck sagas. A saga is a process that spans services, such as a
 * paid booking.
 */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import { command, Id, nullable, oneOf, reference, text } from "#shared/fields";
import { SagaSchema } from "./schemas.ts";

const interventionEvent = event({
  subject: Type.Object({ type: oneOf("booking", "quote", "invoice"), id: Id }),
  buildingId: nullable(Type.String()),
  reason: Type.String(),
  actorId: Type.String(),
});

export const sagaEvents = {
  /**
   * An operator has resumed a stuck saga. The service that is responsible for the overdue step, such as a timer,
   * payment or refund, runs that step again.
   */
  "saga.resumed": interventionEvent,
  /**
   * An operator has cancelled a stuck saga. Each service undoes its part of it, so bookings are cancelled and payments
   * are refunded.
   */
  "saga.compensated": interventionEvent,
};

export const SagaReference = reference(
  1,
  200,
  "The correlation id of a request (its `X-Request-Id`), or the id of a booking, quote or invoice.",
);

const interventionParams = { correlationId: SagaReference, reason: text(500) };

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
    params: interventionParams,
    result: SagaSchema,
    rest: command("/ops/sagas/{correlationId}/resume"),
  }),
  compensateSaga: action({
    summary:
      "Cancel a stuck booking, job or house fee, and refund everything that was paid",
    access: "admin",
    params: interventionParams,
    result: SagaSchema,
    rest: command("/ops/sagas/{correlationId}/compensate"),
  }),
};
