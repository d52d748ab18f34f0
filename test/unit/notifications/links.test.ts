/** Tests the links in e-mails to the subjects of notifications. */
import { expect, it } from "@jest/globals";
import { getSubjectPath } from "../../../portal/notifications/subjects.ts";
import { createLinks } from "../../../services/notifications/mail/links.ts";

const links = createLinks("/app", "");

it.each(["incident", "ticket", "booking_series", "payer_account", "webhook_endpoint"])(
  "an e-mail about a subject of the type %s links to the same page as the portal's notification",
  (type) =>
    expect(links.subject({ type, id: "7" })).toBe(getSubjectPath({ type, id: "7" })),
);
