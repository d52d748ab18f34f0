/** Tests when an invoice becomes overdue, and when its payer is reminded. */
import { describe, expect, it } from "@jest/globals";
import { buildDraft, buildLine } from "#harness/invoice";
import {
  applyPayment,
  refreshStatus,
  toIssuedInvoice,
} from "../../../services/billing/documents/invoices/model.ts";
import { renderReminders } from "../../../services/billing/features/reminders/letter.ts";
import {
  computeNextReminder,
  type ReminderHistory,
} from "../../../services/billing/features/reminders/next-reminder.ts";
import { choosePayBy } from "../../../services/billing/features/reminders/pay-by.ts";
import {
  createPlanner,
  findWaitReason,
} from "../../../services/billing/features/reminders/plan.ts";
import { listPaidDebtIds } from "../../../services/billing/features/revisions/paid-by.ts";
import { textOfPdf } from "../../support/documents.ts";

const ZONE = "Europe/Berlin";
const at = (time: string): Date => new Date(time);

describe("due date", () => {
  it.each([
    [0, "2030-01-10T12:00+01:00", "2030-01-10T23:59+01:00", "2030-01-11T00:00+01:00"],
    [14, "2030-01-10T00:30+01:00", "2030-01-24T23:59+01:00", "2030-01-25T00:00+01:00"],
    [14, "2030-03-25T23:30+01:00", "2030-04-08T23:59+02:00", "2030-04-09T00:00+02:00"],
  ])(
    "an invoice with %s days to pay, issued at %s, is not overdue until after %s",
    (paymentDays, issuedAt, inTime, overdueAt) => {
      const invoice = toIssuedInvoice(
        buildDraft([buildLine(100)], { paymentDays }),
        "A-1",
        at(issuedAt),
        ZONE,
      );
      expect(refreshStatus(invoice, at(inTime)).status).toBe("issued");
      expect(applyPayment(invoice, 1, at(inTime)).status).toBe("partly_paid");
      expect(refreshStatus(invoice, at(overdueAt)).status).toBe("overdue");
    },
  );
});

describe("next reminder (configured for 3 and 10 days after the due date)", () => {
  const dueAt = at("2030-01-10T23:59:59.999+01:00");
  const day = (number: number): Date => at(`2030-01-${number}T09:00+01:00`);
  const next = (overrides: Partial<ReminderHistory>, days = [3, 10]) =>
    computeNextReminder({ dueAt, reminders: 0, ...overrides }, days, ZONE);

  it("schedules each reminder for the morning of its day, until all have been sent", () => {
    expect(next({})).toEqual({ at: day(13), level: 1, isRepeat: false });
    expect(next({ reminders: 1, remindedAt: day(13) })?.at).toEqual(day(20));
    expect(next({ reminders: 2, remindedAt: day(20) })).toBeUndefined();
    expect(next({ reopenedAt: day(20) }, [])).toBeUndefined();
  });

  it("keeps the configured interval after a reminder that was sent late", () =>
    expect(next({ reminders: 1, remindedAt: day(22) })?.at).toEqual(day(29)));

  it("a reopened invoice gets a reminder the next morning, and the last reminder is repeated only once", () => {
    expect(next({ reopenedAt: day(25) })).toMatchObject({ at: day(26), level: 1 });
    const reopened = { reminders: 2, remindedAt: day(20), reopenedAt: day(25) };
    expect(next(reopened)).toEqual({ at: day(26), level: 2, isRepeat: true });
    expect(next({ ...reopened, remindedAt: day(26) })).toBeUndefined();
  });
});

describe("reminders for a payer account", () => {
  const debt = (dueOn: string, overrides = {}) => ({
    dueAt: at(`${dueOn}T23:59:59.999+01:00`),
    since: "2030-01-01",
    dueOn,
    reminders: 0,
    ...overrides,
  });
  const plan = createPlanner([7, 21], ZONE, null);
  const days = (...debts) =>
    plan(debts).map((step) => step.at.toISOString().slice(0, 10));

  it("reminders for different debts are at least a week apart", () => {
    const reminded = { reminders: 1, remindedAt: at("2030-01-17T09:00+01:00") };
    expect(days(debt("2030-01-10", reminded), debt("2030-01-12"))).toEqual([
      "2030-01-24",
      "2030-01-31",
    ]);
  });

  it("a reminder fee triggers a reminder only if it is the only debt left", () => {
    const fee = debt("2030-01-10", { isFee: true });
    expect(days(fee, debt("2030-01-05", { reminders: 2 }))).toEqual([]);
    expect(days(fee)).toEqual(["2030-01-17"]);
  });

  it.each([
    [{ bookedUntil: "2030-01-10" }, "statement"],
    [{ gaps: [{ from: "2029-12-31", to: "2030-02-01" }] }, "gap"],
    [{ gaps: [{ from: "2029-11-30", to: "2029-12-05" }] }, null],
    [{ undecidedDays: ["2030-01-10"] }, "transfers"],
    [{ undecidedDays: ["2029-12-31", "2030-01-11"] }, null],
  ])("with the bank data %j, the reason to delay a reminder is %s", (bank, wait) => {
    const defaults = { bookedUntil: "2030-02-28", gaps: [], undecidedDays: [] };
    expect(findWaitReason(debt("2030-01-10"), { ...defaults, ...bank })).toBe(wait);
  });
});

describe("debts paid by a given day", () => {
  const debts = [
    { id: "january", day: "2030-01-01", amount: 250 },
    { id: "february", day: "2030-02-01", amount: 250 },
  ];
  const listPaid = (day: string, isAutomatic = false) =>
    listPaidDebtIds(
      "2030-02-10",
      debts,
      [{ id: "money", day, amount: 250 }],
      [{ itemId: "money", target: { id: "february" }, amount: 250, isAutomatic }],
    );

  it("a payment counts for the invoice that the payer chose if that invoice already existed, and otherwise for the oldest", () => {
    expect(listPaid("2030-02-02")).toEqual(["february"]);
    expect(listPaid("2030-02-02", true)).toEqual(["january"]);
    expect(listPaid("2030-01-02")).toEqual(["january"]);
    expect(listPaid("2030-02-11")).toEqual([]);
  });
});

it("a reminder letter shows each debt's full due date, the total and the bank account", async () => {
  const debt = { kind: "opening", number: null, text: "", period: null, rest: 125_000 };
  const party = { name: "Ida Müller", address: "1 Elm Street" };
  const pdf = await renderReminders([
    {
      language: "de",
      today: "2027-01-09",
      from: party,
      to: party,
      currency: "EUR",
      total: 250_000,
      iban: "DE89370400440532013000",
      reference: "RF1801A2B3C4",
      house: party,
      flats: { a: "A 1" },
      payee: "Elm",
      payBy: "2027-01-23",
      signer: { name: "Mara", firm: "Elm & Sons", phone: null, email: null },
      debts: ["2026-11-19", "2027-01-02"].map((dueOn) => ({ ...debt, dueOn })),
    },
  ]);
  const text = await textOfPdf(pdf);
  for (const part of [
    "19. Nov. 2026",
    "2. Jan. 2027",
    "2.500,00",
    "DE89 3704",
    "23. Jan. 2027",
    "Elm & Sons",
  ])
    expect(text).toContain(part);
});

it.each([
  [undefined, "2030-01-15"],
  ["2030-03-01", "2030-01-15"],
  ["2030-01-10", "2030-01-09"],
  ["2030-01-02", "2030-01-06"],
])(
  "with the next reminder on %s, a letter of 1 January asks for payment by %s",
  (next, payBy) => expect(choosePayBy("2030-01-01", next)).toBe(payBy),
);
