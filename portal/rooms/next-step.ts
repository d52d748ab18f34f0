import type { Booking } from "../api/api.ts";

/** Returns the URL of a new booking's page. If the booking must be paid, `?pay=1` makes that page open the payment. */
export const getNewBookingPath = ({ id, status }: Booking): string =>
  `/app/bookings/${id}${status === "pending_payment" ? "?pay=1" : ""}`;
