/** Sample values for the details that are loaded for an e-mail, for previews and tests. */
import { TEMPLATES, type Template } from "../templates.ts";
import type { MailDetails } from "./details.ts";

const building = {
  name: "Rose House",
  address: "Rose Street 4",
  timeZone: "Europe/Berlin",
};
const ticket = {
  title: "Leaking tap",
  place: "B 2.01",
  priority: "high",
  solveBy: "2030-03-04T12:00:00.000Z",
  deferUntil: "2030-03-08T07:00:00.000Z",
  closesAt: null,
  quote: "The kitchen tap drips day and night.",
};
const invoice = {
  number: "ROSE-2030-17",
  purpose: "House fee, B 2.01",
  period: { from: "2030-03-01", to: "2030-03-31" },
  payee: "Owners of Rose House",
  iban: "DE89370400440532013000",
  reference: "RF18539007547034",
  link: "https://app.example.com/api/v1/invoices/document?token=TOKEN",
};

const arrears: NonNullable<MailDetails["arrears"]> = {
  currency: "EUR",
  total: 31_250,
  debts: [
    {
      kind: "opening",
      number: null,
      text: "",
      period: null,
      dueOn: "2030-01-01",
      rest: 30_000,
    },
    {
      kind: "invoice",
      ...invoice,
      text: invoice.purpose,
      dueOn: "2030-03-15",
      rest: 1_250,
    },
  ],
  ...invoice,
};

export function sampleDetails(template: Template): MailDetails {
  const { topic } = TEMPLATES[template];
  if (topic === "account") return {};
  if (topic === "tickets") return { building, ticket };
  if (template === "account_overdue") return { building, arrears };
  return /^(invoice|payment)_/.test(template) ? { building, invoice } : { building };
}
