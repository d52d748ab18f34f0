/** Tests the wording and formatting of notification e-mails. */
import { describe, expect, it } from "@jest/globals";
import { LANGUAGE_CODES } from "#shared/languages";
import { renderHtml } from "../../../services/notifications/mail/html.ts";
import { sampleDetails } from "../../../services/notifications/templates/mail/samples.ts";
import { renderPreviews } from "../../../services/notifications/templates/preview.ts";
import { render } from "../../../services/notifications/templates/render.ts";
import { SAMPLES } from "../../../services/notifications/templates/samples.ts";
import {
  TEMPLATE_NAMES,
  type Template,
} from "../../../services/notifications/templates/templates.ts";

const slot = {
  startsAt: "2030-03-02T17:00:00.000Z",
  endsAt: "2030-03-02T19:00:00.000Z",
  timeZone: "Europe/Berlin",
};
const sum = { amount: 1_250, currency: "EUR" };
const invoice = { number: "R-1", dueAt: slot.endsAt, timeZone: "UTC", link: null };
/** Template variables in the shape in which earlier releases stored them. */
const LEGACY_VARIABLES: [Template, object][] = [
  ["booking_created", { ...slot, resource: "Sauna", status: "pending_payment" }],
  [
    "booking_status_changed",
    { ...slot, resource: "Sauna", status: "rejected", reason: null },
  ],
  ["invoice_issued", { ...invoice, total: sum, status: "due" }],
  ["invoice_issued", { ...invoice, total: sum, status: "paid" }],
  ["invoice_overdue", { ...invoice, rest: sum }],
  ["payment_succeeded", { paid: sum }],
  ["quote_offered", { title: "Windows", price: sum }],
  ["quote_accepted", { title: "Windows" }],
  ["job_booked", { ...slot, title: "Windows" }],
  [
    "job_status_changed",
    { ...slot, title: "Windows", status: "delivered", reason: null },
  ],
  ["ticket_commented", { number: 7 }],
  ["ticket_status_changed", { number: 7, to: "resolved", reason: null }],
];

describe.each(LANGUAGE_CODES)("e-mails in the language %s", (locale) => {
  it("every e-mail starts with one greeting, and has no missing or unformatted values", () => {
    const greeting = /^(Hello|Guten Tag|Вітаємо)[ ,!]/;
    for (const template of TEMPLATE_NAMES) {
      const mail = renderPreviews(template, locale).texts.find(({ channels }) =>
        channels.includes("email"),
      );
      if (!mail) continue;
      const [, first = "", ...otherParagraphs] = mail.text.split("\n\n");
      expect(first).toMatch(greeting);
      expect(otherParagraphs).not.toContain(first);
      expect(mail.text).not.toMatch(
        /undefined|null|false(?! alarm)|\[object|\n\n\n|\d{4}-\d\d-\d\dT/,
      );
    }
  });

  it.each(LEGACY_VARIABLES)(
    "%s renders completely from an earlier release's variables, with and without details",
    (template, variables) => {
      for (const details of [{}, sampleDetails(template)]) {
        const { body } = render(
          template,
          "email",
          variables as never,
          locale,
          "UTC",
          details,
        );
        expect(body).toMatch(/^\S.{9}/);
        expect(body).not.toMatch(/undefined|null|false|NaN|\n\n\n/);
      }
    },
  );
});

it("an invoice e-mail without a bank account does not ask for a transfer", () => {
  const { invoice } = sampleDetails("invoice_issued");
  const details = invoice && { invoice: { ...invoice, iban: null } };
  const { body } = render(
    "invoice_issued",
    "email",
    SAMPLES.invoice_issued,
    "en",
    "UTC",
    details,
  );
  expect(body).toContain("Please pay it by 15 Mar 2030.");
  expect(body).not.toMatch(/IBAN|Reference|transfer/);
});

it("shows a deadline in the reader's time zone, or in the building's if the reader has not set one", () => {
  const details = sampleDetails("ticket_assigned");
  const renderInZone = (zone: string) =>
    render("ticket_assigned", "email", { number: 7 }, "en", zone, details).body;
  expect(renderInZone("UTC")).toContain("4 Mar 2030, 13:00");
  expect(renderInZone("Europe/Kyiv")).toContain("4 Mar 2030, 14:00");
});

it("user-written text is quoted in HTML, with markup escaped and without links", () => {
  const app = "https://app.example.com/";
  const html = renderHtml("A tap", `> <b>It drips</b>\n> ${app}pay`, "en", [app]);
  expect(html).toMatch(/<blockquote[^>]*>&lt;b&gt;It drips/);
  expect(html).not.toContain("<a ");
});

it("the e-mail for a partly settled invoice asks only for the remaining amount", () => {
  const { invoice } = sampleDetails("invoice_issued");
  const variables = {
    ...SAMPLES.invoice_issued,
    total: { amount: 25_000, currency: "EUR" },
  };
  const details = invoice && { invoice: { ...invoice, rest: 20_000 } };
  const { body } = render("invoice_issued", "email", variables, "en", "UTC", details);
  expect(body).toMatch(/50\.00 of it is already settled/);
  expect(body).toMatch(/Amount: \D*200\.00/);
});
