/** Parts of schemas that several actions on dead letters share. */
import Type from "typebox";
import { oneOf, reference } from "../base/contracts/schema/fields.ts";
import { pageOf } from "../base/contracts/schema/paging.ts";

export const page = pageOf;

export const filterText = (description: string) => reference(1, 500, description);
export const Status = oneOf("open", "replaying", "resolved", "discarded");
export const DeadLetterId = reference(
  3,
  200,
  "The id of a dead letter. It usually has the form `{consumer}:{eventId}`.",
);

export const filterFields = {
  consumer: Type.Optional(
    filterText(
      "Only dead letters of this consumer, which is the service that failed to handle the event.",
    ),
  ),
  eventType: Type.Optional(filterText("Only dead letters with exactly this event type.")),
  fingerprint: Type.Optional(Type.String({ minLength: 1, maxLength: 1200 })),
  status: Type.Optional(Status),
};
export const pagingFields = {
  cursor: Type.Optional(Type.String({ maxLength: 500 })),
  limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 100, default: 20 })),
};
export const replayFields = {
  newEventId: Type.Optional(
    Type.Boolean({
      description:
        "Sends the event under a new event id, so that the consumer handles it even if it has handled the original.",
    }),
  ),
  force: Type.Optional(
    Type.Boolean({
      description:
        "Replays the dead letter even if it was compensated, if it is older than the inbox's retention period, or if its previous replay was lost and has no result.",
    }),
  ),
};
