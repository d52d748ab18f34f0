/** Converts a booking to an iCalendar object (RFC 5545). */
import ical, {
  type ICalCalendar,
  ICalCalendarMethod,
  ICalEventStatus,
} from "ical-generator";
import { type BookingDoc, RELEASED } from "../model.ts";

const statusOf = ({ status }: BookingDoc): ICalEventStatus => {
  if (RELEASED.includes(status)) return ICalEventStatus.CANCELLED;
  return status.startsWith("pending")
    ? ICalEventStatus.TENTATIVE
    : ICalEventStatus.CONFIRMED;
};

/** The same UID with a higher SEQUENCE updates an existing event in a calendar. */
export function icsOf(booking: BookingDoc): string {
  const calendar = ical({
    prodId: { company: "residents", product: "booking", language: "EN" },
  });
  calendar.method(ICalCalendarMethod.PUBLISH);
  addBooking(calendar, booking);
  return calendar.toString();
}

export function addBooking(calendar: ICalCalendar, booking: BookingDoc): void {
  calendar.createEvent({
    id: booking._id,
    sequence: booking.version - 1,
    start: booking.from,
    end: booking.to,
    stamp: booking.updatedAt,
    created: booking.createdAt,
    lastModified: booking.updatedAt,
    summary: booking.resourceName,
    status: statusOf(booking),
  });
}
