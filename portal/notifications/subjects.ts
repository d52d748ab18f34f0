/** The same addresses as in the links of e-mails. */
const FOLDERS: Readonly<Record<string, string>> = {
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

/** undefined: the subject has no view. */
export function pathOf({ type, id }: { type: string; id: string }): string | undefined {
  // A flat that is offered is claimed on the start view.
  if (type === "unit") return "/app/";
  if (type === "payer_account") return "/app/invoices";
  const folder = FOLDERS[type];
  return folder && `/app/${folder}/${id}`;
}
