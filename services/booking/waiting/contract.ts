/** Actions for the waiting list. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import {
  byId,
  creation,
  described,
  Id,
  nullable,
  oneOf,
  resource,
  Time,
} from "#shared/fields";
import { BookingSchema, BookingTime } from "../schemas.ts";

export const WaitingSchema = Type.Object({
  ...resource,
  resourceId: Id,
  resourceName: Type.String(),
  buildingId: Id,
  from: Time,
  to: Time,
  status: oneOf("waiting", "offered", "booked", "lapsed", "left"),
  offeredUntil: nullable(
    described(
      Time,
      "Until when the offered time is reserved for the caller, who must accept the offer by then.",
    ),
  ),
  bookingId: nullable(Id),
});

export const waitingActions = {
  joinWaiting: action({
    summary:
      "Join the waiting list for a time that is taken. When the time becomes free, it is held for the first person in line for two hours",
    access: "user",
    params: { id: Id, from: BookingTime, to: BookingTime },
    result: WaitingSchema,
    rest: creation("/resources/{id}/waiting", "/waiting/{id}", { perMinute: 30 }),
  }),
  listWaiting: action({
    summary: "List the caller's places on waiting lists, newest first",
    access: "user",
    params: pagingParams,
    result: pageOf(WaitingSchema),
    rest: { method: "GET", path: "/waiting" },
  }),
  getWaiting: action({
    summary: "Show one of the caller's places on a waiting list",
    access: "user",
    params: byId,
    result: WaitingSchema,
    rest: { method: "GET", path: "/waiting/{id}" },
  }),
  acceptOffer: action({
    summary: "Book the time that is held for the caller",
    access: "user",
    params: byId,
    result: BookingSchema,
    rest: { method: "POST", path: "/waiting/{id}/accept" },
  }),
  leaveWaiting: action({
    summary: "Leave the waiting list; a time held for the caller goes to the next person",
    access: "user",
    worksWhenRetired: true,
    params: byId,
    rest: { method: "DELETE", path: "/waiting/{id}", status: 204 },
  }),
};
