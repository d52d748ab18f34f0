/**
 * The operators' actions for e-mails, text messages, push messages and webhooks that have failed permanently.
 * Background jobs send these, so their failures don't appear among the dead letters.
 */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { bulkSchemas } from "#backbone/operations";
import { action } from "#shared/contract";
import { Id } from "#shared/fields";
import {
  DeliveryChannel,
  FailedDeliverySchema,
} from "#shared/operations/failed-deliveries";

const { unavailable } = bulkSchemas;

export const deliveryActions = {
  listFailedDeliveries: action({
    summary:
      "List the e-mails, text messages, push messages and webhooks of the last 14 days that have failed permanently, newest first",
    access: "observer",
    params: { channel: Type.Optional(DeliveryChannel), ...pagingParams },
    result: Type.Object({ ...pageOf(FailedDeliverySchema).properties, unavailable }),
    rest: { method: "GET", path: "/ops/failed-deliveries" },
  }),
  retryFailedDelivery: action({
    summary: "Send a failed delivery again, after its cause was fixed",
    access: "admin",
    params: { channel: DeliveryChannel, id: Id },
    result: FailedDeliverySchema,
    rest: { method: "POST", path: "/ops/failed-deliveries/{channel}/{id}/retry" },
  }),
};
