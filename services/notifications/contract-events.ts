import Type, { type TProperties } from "typebox";
import { olderVersion, versionedEvent } from "../../mixins/kit/contracts.ts";
import { Id, oneOfThese } from "../../mixins/kit/fields.ts";
import { EARLIER_CHANNELS } from "./channels/schemas.ts";
import { ChannelSchema } from "./schemas.ts";

const told = {
  notificationId: Id,
  userId: Id,
  channel: ChannelSchema,
  template: Type.String(),
  causeEventId: Id,
};
const failed = {
  ...told,
  reason: Type.String({ description: "Error code; see docs/errors.md." }),
};
/** The versions differ only in the channels that they permit. */
const channelEvent = <P extends TProperties>(fields: P) =>
  versionedEvent(
    EARLIER_CHANNELS.map((channels) =>
      olderVersion({ ...fields, channel: oneOfThese(channels) }, (payload) => payload),
    ),
    fields,
  );

export const events = {
  "notification.sent": channelEvent(told),
  "notification.failed": channelEvent(failed),
};
