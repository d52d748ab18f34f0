import type { Static } from "typebox";
import { at, conflict, forbidden, invalid } from "#backbone/basics";
import { legalText, type StateOf } from "#shared/states";
import type { BookableResourceDoc } from "./resources/bookable.ts";
import type { SeriesConflictSchema } from "./series/contract.ts";
import { bookingStates, type waitingStates } from "./states.ts";

type BookingStatus = StateOf<typeof bookingStates>;
type WaitingStatus = StateOf<typeof waitingStates>;

/** A booking that a change of its resource would affect, as it is listed for the manager in `BookingsAffectedError`. */
export interface AffectedBooking {
  id: string;
  userId: string | null;
  userName: string;
  unitId: string | null;
  unitName: string;
  from: string;
  to: string;
}

export const OpeningEmptyError = invalid(
  "OPENING_EMPTY",
  (_field: string, from: string, to: string) =>
    `Opening hours from ${from} to ${to} are empty. Use 00:00 to 24:00 for a whole day.`,
  (field) => at(`/${field}`, "is empty"),
);
export const HoursOverlapError = invalid(
  "OPENING_OVERLAPS",
  (_field: string, from: string, to: string) =>
    `The opening hours from ${from} to ${to} overlap others on the same day or, after midnight, on the next day.`,
  (field) => at(`/${field}`, "overlaps"),
);
export const ExceptionTwiceError = invalid(
  "EXCEPTION_TWICE",
  (date: string) => `There are two exceptions for ${date}. Combine them into one.`,
  at("/exceptions", "contains a date twice"),
);
export const TermsContradictError = invalid(
  "TERMS_CONTRADICT",
  "The cancellation terms contradict each other. Give each deadline one refund, and refund no more for a later cancellation than for an earlier one.",
  at("/cancellation", "contradicts itself"),
);
export const LengthRangeError = invalid(
  "LENGTH_RANGE",
  (limit: number) =>
    `minSlots must not exceed maxSlots, and maxSlots must not exceed ${limit}, because bookings are limited to 14 days.`,
  (limit) => at("/maxSlots", `must be between minSlots and ${limit}`),
);

type Field = "from" | "to";
type LengthRules = Pick<
  BookableResourceDoc,
  "unit" | "slotMinutes" | "minSlots" | "maxSlots"
>;
/** Formats a number of slots for an error message, such as "180 minutes" or "3 days". */
const formatLength = ({ unit, slotMinutes }: LengthRules, slots: number): string =>
  unit === "hour"
    ? `${slots * slotMinutes} minutes`
    : unit === "day"
      ? `${slots} days`
      : `${slots} half-days`;

/** Describes for an error message when a booking can start or end, such as "every 30 minutes from the opening". */
const describeStartTimes = ({ unit, slotMinutes }: LengthRules): string =>
  unit === "hour"
    ? `every ${slotMinutes} minutes from the opening`
    : "with a whole half-day or day";

export const TimeInvalidError = invalid(
  "TIME_INVALID",
  (_field: Field, text: string) => `${text} is not a valid date and time.`,
  (field) => at(`/${field}`, "is not a valid date and time"),
);
export const TimeInGapError = invalid(
  "TIME_IN_DST_GAP",
  (_field: Field, text: string, timeZone: string) =>
    `${text} does not exist in ${timeZone}, because the clock is put forward.`,
  (field) => at(`/${field}`, "does not exist on that day"),
);
export const TimeAmbiguousError = invalid(
  "TIME_AMBIGUOUS",
  (_field: Field, text: string, timeZone: string) =>
    `${text} occurs twice in ${timeZone}, because the clock is put back. Add the offset.`,
  (field) => at(`/${field}`, "occurs twice on that day; add an offset"),
);
export const EndBeforeStartError = invalid(
  "END_BEFORE_START",
  "A booking must end after it begins.",
  at("/to", "must be later than from"),
);
export const TimeInPastError = invalid(
  "TIME_IN_PAST",
  "This time has passed.",
  at("/from", "must be in the future"),
);
export const TooSoonError = invalid(
  "TOO_SOON",
  (noticeMinutes: number) =>
    `This must be booked at least ${noticeMinutes} minutes in advance.`,
  (noticeMinutes) => at("/from", `must be at least ${noticeMinutes} minutes from now`),
);
export const TooFarAheadError = invalid(
  "TOO_FAR_AHEAD",
  (daysAhead: number) => `This can be booked up to ${daysAhead} days ahead.`,
  (daysAhead) => at("/from", `must be within ${daysAhead} days`),
);
export const TooShortError = invalid(
  "TOO_SHORT",
  (rules: LengthRules) =>
    `The minimum length of a booking is ${formatLength(rules, rules.minSlots)}.`,
  (rules) =>
    at("/to", `must be at least ${formatLength(rules, rules.minSlots)} after from`),
);
export const TooLongError = invalid(
  "TOO_LONG",
  (rules: LengthRules) =>
    `The maximum length of a booking is ${formatLength(rules, rules.maxSlots)}.`,
  (rules) =>
    at("/to", `must be at most ${formatLength(rules, rules.maxSlots)} after from`),
);
export const OutsideHoursError = invalid(
  "OUTSIDE_OPENING_HOURS",
  "It is closed at that time.",
  (field: Field) => at(`/${field}`, "is outside the opening hours"),
);
export const ClosedThatDayError = invalid(
  "CLOSED_THAT_DAY",
  (_field: Field, date: string, note: string | undefined) =>
    `It is closed on ${date}${note ? ` (${note})` : ""}.`,
  (field) => at(`/${field}`, "is on a closed day"),
);
export const NotASlotError = invalid(
  "NOT_A_SLOT",
  (field: Field, rules: LengthRules) =>
    `A booking ${field === "from" ? "begins" : "ends"} ${describeStartTimes(rules)}.`,
  (field) => at(`/${field}`, "is not the beginning or end of a slot"),
);
export const RangeTooLongError = invalid(
  "RANGE_TOO_LONG",
  (days: number) => `Availability can be requested for at most ${days} days at a time.`,
  (days) => at("/to", `must be within ${days} days`),
);
export const SlotTakenError = conflict(
  "SLOT_TAKEN",
  "This time is already taken, or kept free around another booking.",
);
export const BookingContestedError = conflict(
  "BOOKING_CONTESTED",
  "Others are changing the same bookings at this moment. Check the availability and try again.",
);
export const QuotaReachedError = conflict(
  "QUOTA_REACHED",
  (quota: number, week: string, quotaPer: BookableResourceDoc["quotaPer"]) =>
    `The weekly quota of ${quota} per ${quotaPer} is used up for ${week}.`,
);
export const ResourceInactiveError = conflict(
  "RESOURCE_INACTIVE",
  "This resource can't be booked at the moment.",
);
export const IllegalBookingStepError = conflict(
  "ILLEGAL_BOOKING_STEP",
  (from: BookingStatus, to: BookingStatus, allowedStatuses: readonly BookingStatus[]) =>
    `The booking is ${from} and can't become ${to}; ${legalText(bookingStates, from, allowedStatuses)}.`,
  (_from, _to, allowedStatuses) => ({ legal: [...allowedStatuses] }),
);
export const NotWaitingError = conflict(
  "NOT_WAITING_FOR_APPROVAL",
  (status: BookingStatus) => `The booking is ${status} and does not wait for approval.`,
);
export const BookingInClosedTimeError = conflict(
  "BOOKING_IN_CLOSED_TIME",
  "The resource is closed at the booking's time. Move or reject the booking, or open the resource again.",
);
export const BookingFinalError = conflict(
  "BOOKING_FINAL",
  (status: BookingStatus) => `The booking is ${status} and can't be moved any more.`,
);
export const BookingStartedError = conflict(
  "BOOKING_STARTED",
  "The booking has already begun. It can be finished early, but only the building's staff can cancel it.",
);
export const BookingNotRunningError = conflict(
  "BOOKING_NOT_RUNNING",
  "The booking has not begun yet, or is over. One that has not begun can be cancelled.",
);
export const MoveChangesPriceError = conflict(
  "MOVE_CHANGES_PRICE",
  "The new time has a different price. Cancel this booking and create a new one.",
);
export const MoveTooLateError = conflict(
  "MOVE_TOO_LATE",
  "The time for the highest refund has passed, so only the building's staff can move this paid booking.",
);
export const CheckInNotNeededError = conflict(
  "CHECK_IN_NOT_NEEDED",
  "This resource does not require a check-in.",
);
export const CheckInTooEarlyError = conflict(
  "CHECK_IN_TOO_EARLY",
  (opensAt: Date) => `Check-in opens at ${opensAt.toISOString()}.`,
);
export const CheckInClosedError = conflict(
  "CHECK_IN_CLOSED",
  (closedAt: Date) =>
    `Check-in closed at ${closedAt.toISOString()}, and the time was released.`,
);
export const CancelReasonMissingError = invalid(
  "CANCEL_REASON_MISSING",
  "Staff must give a reason for cancelling a resident's booking.",
  at("/reason", "is required"),
);
export const OnlyStaffBookForOthersError = forbidden(
  "ONLY_STAFF_BOOK_FOR_OTHERS",
  "Only the building's staff can book for somebody else. Omit userId to book for yourself.",
);
export const NotAResidentError = invalid(
  "NOT_A_RESIDENT",
  "This person does not live in the building.",
  at("/userId", "is not a verified resident of the building"),
);
const SKIP_HINT = " Use skipConflicts to book the others, or choose another time.";
export const SeriesConflictsError = conflict(
  "SERIES_CONFLICTS",
  (dates: readonly Static<typeof SeriesConflictSchema>[], freeCount: number) =>
    `${dates.length} of ${dates.length + freeCount} dates are unavailable; conflicts contains the reasons.${freeCount > 0 ? SKIP_HINT : ""}`,
  (dates) => ({ conflicts: [...dates] }),
);
export const SeriesNotFreeError = conflict(
  "SERIES_NOT_FREE",
  "Series are limited to free resources, because bookings with a price are paid individually. Book the dates one by one.",
);
export const SeriesOverError = conflict(
  "SERIES_OVER",
  "This change is not possible for any booking of the series.",
);
export const BookingsAffectedError = conflict(
  "BOOKINGS_AFFECTED",
  (_listedBookings: readonly AffectedBooking[], total: number) =>
    `${total} bookings are affected. Repeat the request with affected: keep, or with affected: cancel and a reason for the residents.`,
  (listedBookings) => ({ conflicts: [...listedBookings] }),
);
export const SlotFreeError = conflict("SLOT_FREE", "This time is free. Book it.");
export const AlreadyWaitingError = conflict(
  "ALREADY_WAITING",
  "You are already on the waiting list for this time.",
);
export const NotOfferedError = conflict(
  "NOT_OFFERED",
  (status: WaitingStatus) =>
    `The place on the waiting list is ${status}, so no time is held for you.`,
);
export const WaitingOverError = conflict(
  "WAITING_OVER",
  (status: WaitingStatus) => `The place on the waiting list is already ${status}.`,
);
export const TooManyFeedsError = conflict(
  "TOO_MANY_FEEDS",
  (limit: number) =>
    `An account can have at most ${limit} calendar feeds. Delete one first.`,
);

/** Thrown if a booking's price exceeds the limit for a single payment. */
export const PriceTooHighError = invalid(
  "PRICE_TOO_HIGH",
  "This exceeds the maximum payment. Book a shorter time.",
  at("/to", "costs too much"),
);
export const CurrencyDiffersError = invalid(
  "CURRENCY_DIFFERS",
  (currency: string) => `All prices in this building must be in ${currency}.`,
  (currency) => at("/currency", `must be ${currency}`),
);
