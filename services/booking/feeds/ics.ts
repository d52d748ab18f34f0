/** Converts a booking to an iCalendar object (RFC 5545). */
import ical, {
  type ICalCalendar,
  ICalCalendarMethod,
  ICalEventStatus,
} from "ical-generator";
import { type BookingDoc, RELEASED_STATUSES } from "../model.ts";

const toCalendarStatus = ({ status }: BookingDoc): ICalEventStatus => {
  if (RELEASED_STATUSES.includes(status)) return ICalEventStatus.CANCELLED;
  return status.startsWith("pending")
    ? ICalEventStatus.TENTATIVE
    : ICalEventStatus.CONFIRMED;
};

/**
 * Renders one booking as an iCalendar file. The booking's id is the event's UID, and its version determines the
 * SEQUENCE. So importing a newer file updates the existing event in a calendar.
 */
export function renderIcs(booking: BookingDoc): string {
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
    status: toCalendarStatus(booking),
  });
}
