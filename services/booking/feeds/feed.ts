/**
 * Calendar feeds of bookings. Calendar applications can't log in, so each feed is protected by a secret token in its
 * URL.
 */
import { createHash, randomBytes } from "node:crypto";
import ical, { ICalCalendarMethod } from "ical-generator";
import type { BookingDoc } from "../model.ts";
import type { BookableResourceDoc } from "../resources/resource.ts";
import { addBooking } from "./ics.ts";

export interface FeedDoc {
  _id: string;
  userId: string;
  /** The resource whose bookings the feed shows, or null if it shows the user's own bookings. */
  resourceId: string | null;
  /** The SHA-256 hash of the secret token in the feed's URL. The token itself is not stored in this document. */
  tokenHash: string;
  createdAt: Date;
}

export const MAX_FEEDS_PER_USER = 20;
/** A feed includes bookings that ended up to this many days ago. */
export const FEED_HISTORY_DAYS = 30;
/** How often calendar applications are asked to reload a feed, in seconds. */
const REFRESH_INTERVAL_S = 3_600;

export const newToken = (): string => randomBytes(24).toString("base64url");
export const hashToken = (token: string): string =>
  createHash("sha256").update(token).digest("hex");

export const viewFeed = ({ _id, resourceId, createdAt }: FeedDoc) => ({
  id: _id,
  resourceId,
  createdAt: createdAt.toISOString(),
});

/** Returns the feed's normal URL, and the same URL with the scheme `webcal:`, which opens a calendar application. */
export function buildFeedUrls(
  baseUrl: string,
  token: string,
): { url: string; webcalUrl: string } {
  const url = `${baseUrl}/api/v1/calendars/${token}.ics`;
  return { url, webcalUrl: url.replace(/^https?:/, "webcal:") };
}

/**
 * Renders the bookings as an iCalendar feed, without the names of the people who booked. Don't pass cancelled bookings,
 * because calendar applications would show them crossed out.
 */
export function renderFeed(
  bookings: readonly BookingDoc[],
  resource: BookableResourceDoc | null,
): string {
  const calendar = ical({
    prodId: { company: "residents", product: "booking", language: "EN" },
  });
  calendar.method(ICalCalendarMethod.PUBLISH).ttl(REFRESH_INTERVAL_S);
  if (resource) calendar.name(resource.name);
  for (const booking of bookings) addBooking(calendar, booking);
  return calendar.toString();
}
