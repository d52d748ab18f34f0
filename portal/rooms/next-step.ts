import type { Booking } from "../api/api.ts";

/** The address of a new booking, which leads on to its payment if one is due. */
export const toNextStep = ({ id, status }: Booking): string =>
  `/app/bookings/${id}${status === "pending_payment" ? "?pay=1" : ""}`;
