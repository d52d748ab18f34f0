/**
 * The actions with which administrators list and restore addresses that were disabled because messages to them failed.
 */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { command, described, Id, Time } from "#shared/fields";
import { ProfileChannelSchema } from "../schemas.ts";

const path = "/ops/disabled-addresses/{channel}";
const filterParams = {
  channel: ProfileChannelSchema,
  userId: Type.Optional(described(Id, "Only the address of this person.")),
  since: Type.Optional(described(Time, "Only addresses disabled at this time or later.")),
};

export const addressActions = {
  listDisabledAddresses: action({
    summary: "List the addresses of a channel that were disabled after failures",
    access: "admin",
    params: { ...filterParams, ...pagingParams },
    result: pageOf(
      Type.Object({
        userId: Id,
        address: Type.String(),
        reason: Type.String(),
        disabledAt: Time,
      }),
    ),
    rest: { method: "GET", path },
  }),
  restoreDisabledAddresses: action({
    summary:
      "Enable disabled addresses again: one person's, those disabled since a given time, or all",
    access: "admin",
    params: filterParams,
    result: Type.Object({ restored: Type.Integer() }),
    rest: command(`${path}/restore`),
  }),
};
