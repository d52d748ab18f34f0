/**
 * The URL segment of the view for each type of record that a notification can be about. Links in emails use the same
 * URLs.
 */
const PATH_SEGMENTS: Readonly<Record<string, string>> = {
  ticket: "tickets",
  incident: "incidents",
  post: "posts",
  document: "documents",
  booking: "bookings",
  booking_series: "booking-series",
  waiting: "waiting",
  provider: "providers",
  quote: "quotes",
  job: "jobs",
  invoice: "invoices",
  payment: "payments",
  conversation: "conversations",
  building: "buildings",
  residency: "residencies",
};

/** Returns the URL of the record that a notification is about, or undefined if the portal has no view for its type. */
export function getSubjectPath({
  type,
  id,
}: {
  type: string;
  id: string;
}): string | undefined {
  // This notification offers a flat to the user, who accepts the offer on the start page.
  if (type === "unit") return "/app/";
  if (type === "payer_account") return "/app/invoices";
  const segment = PATH_SEGMENTS[type];
  return segment && `/app/${segment}/${id}`;
}
