/** Schema pieces shared by the actions for dead letters. */
import Type from "typebox";
import { oneOf, reference } from "../contracts/schema/fields.ts";
import { pageOf } from "../contracts/schema/paging.ts";

export const page = pageOf;

export const word = reference(1, 500);
export const Status = oneOf("open", "replaying", "resolved", "discarded");
/** `{consumer}:{eventId}` */
export const DeadLetterId = reference(3, 200);

export const filterFields = {
  consumer: Type.Optional(word),
  eventType: Type.Optional(word),
  fingerprint: Type.Optional(Type.String({ minLength: 1, maxLength: 1200 })),
  status: Type.Optional(Status),
};
export const paging = {
  cursor: Type.Optional(Type.String({ maxLength: 500 })),
  limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 100, default: 20 })),
};
export const replayFields = {
  newEventId: Type.Optional(Type.Boolean({ description: "Send it with a new eventId." })),
  force: Type.Optional(
    Type.Boolean({
      description:
        "Replay it even if it is older than the inbox, or if the previous replay was lost.",
    }),
  ),
};
