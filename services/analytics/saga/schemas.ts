/** The API schemas with which operators see a saga, which is a process that spans services, such as a paid booking. */
import Type from "typebox";
import { nullable, oneOf, Time } from "#shared/fields";

export const SagaKindSchema = oneOf("booking", "job", "house_fee");

export const WaitSchema = nullable(
  Type.Object(
    {
      for: Type.String(),
      by: oneOf("customer", "provider", "manager", "payment_provider", "timer"),
      until: nullable(Time),
    },
    {
      description:
        "What the saga is waiting for, who must act, and by when. It is null if the saga has ended.",
    },
  ),
);

export const InterventionSchema = nullable(
  Type.Object(
    {
      step: oneOf("resumed", "compensated"),
      at: Time,
      actorId: Type.String(),
      reason: Type.String(),
    },
    { description: "An operator's latest intervention." },
  ),
);

/** The current state of a saga: what it waits for, and when it last advanced (`movedAt`). */
export const SagaSchema = Type.Object({
  id: Type.String({ description: "Id of the booking, quote or invoice." }),
  kind: SagaKindSchema,
  buildingId: nullable(Type.String()),
  waitsFor: WaitSchema,
  movedAt: Time,
  intervention: InterventionSchema,
});
