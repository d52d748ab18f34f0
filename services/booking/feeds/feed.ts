/** Calendar feeds with a secret address, for programs that can't log in. */
import { createHash, randomBytes } from "node:crypto";
import ical, { ICalCalendarMethod } from "ical-generator";
import type { BookingDoc } from "../model.ts";
import type { BookableDoc } from "../resources/resource.ts";
import { addBooking } from "./ics.ts";

export interface FeedDoc {
  _id: string;
  userId: string;
  /** null: the person's own bookings. */
  resourceId: string | null;
  /** Hash of the secret in the address. The secret itself is not stored. */
  tokenHash: string;
  createdAt: Date;
}

export const MOST_FEEDS = 20;
/** Past days in a calendar, and the refresh interval for programs in seconds. */
export const PAST_DAYS = 30;
const REFRESH_S = 3_600;

export const newToken = (): string => randomBytes(24).toString("base64url");
export const hashOf = (token: string): string =>
  createHash("sha256").update(token).digest("hex");

export const viewFeed = ({ _id, resourceId, createdAt }: FeedDoc) => ({
  id: _id,
  resourceId,
  createdAt: createdAt.toISOString(),
});

/** @param home address of this server */
export function addressesOf(
  home: string,
  token: string,
): { url: string; webcalUrl: string } {
  const url = `${home}/api/v1/calendars/${token}.ics`;
  return { url, webcalUrl: url.replace(/^https?:/, "webcal:") };
}

/**
 * Contains only active bookings, because programs would show cancelled ones crossed out. The calendar of a resource
 * contains no names.
 */
export function feedOf(
  bookings: readonly BookingDoc[],
  resource: BookableDoc | null,
): string {
  const calendar = ical({
    prodId: { company: "residents", product: "booking", language: "EN" },
  });
  calendar.method(ICalCalendarMethod.PUBLISH).ttl(REFRESH_S);
  if (resource) calendar.name(resource.name);
  for (const booking of bookings) addBooking(calendar, booking);
  return calendar.toString();
}
