/** Tests the PDF statement of a marketplace provider's earnings. */
import { describe, expect, it } from "@jest/globals";
import type { EarningDoc } from "../../../services/billing/sources/payouts/model.ts";
import {
  computeTotals,
  renderStatement,
} from "../../../services/billing/sources/payouts/statement.ts";
import { textOfPdf } from "../../support/documents.ts";

const at = new Date("2027-03-01T09:00:00Z");
const earning = (changes: Partial<EarningDoc> = {}): EarningDoc => ({
  _id: "job",
  quoteId: "quote",
  paymentId: "payment",
  providerId: "bright",
  providerUserId: "pat",
  buildingId: "lime",
  title: "Вікна помито",
  currency: "EUR",
  amount: 8_000,
  commission: 800,
  status: "paid_out",
  dispute: null,
  dueAt: null,
  runId: null,
  version: 5,
  createdAt: at,
  updatedAt: at,
  ...changes,
});

describe("a service provider's payout statement", () => {
  it("totals the earnings per currency, excluding those that were returned to the customer", () => {
    const earnings = [
      earning(),
      earning({ status: "returned" }),
      earning({ amount: 1, commission: 0, currency: "JPY" }),
    ];
    expect(computeTotals(earnings)).toEqual([
      { currency: "EUR", amount: 8_000, commission: 800, net: 7_200 },
      { currency: "JPY", amount: 1, commission: 0, net: 1 },
    ]);
  });

  it.each([
    ["en", "Statement of earnings", "paid out", "EUR 72.00"],
    ["de", "Abrechnung der Einnahmen", "ausgezahlt", "72,00 EUR"],
    ["uk", "Звіт про заробіток", "виплачено", "72,00 EUR"],
  ] as const)("renders in the language %s", async (language, title, state, net) => {
    const pdf = await renderStatement({
      earnings: [earning()],
      from: null,
      to: at,
      language,
    });
    const text = (await textOfPdf(pdf)).replaceAll("\u00a0", " ");
    for (const expected of [title, "Вікна помито", state, net])
      expect(text).toContain(expected);
  });

  it("lists all earnings over several pages, and says so if there are none", async () => {
    const manyEarnings = Array.from({ length: 200 }, () => earning());
    const longPdf = await renderStatement({
      earnings: manyEarnings,
      from: at,
      to: at,
      language: "en",
    });
    expect((await textOfPdf(longPdf)).match(/Вікна/g)).toHaveLength(200);
    const emptyPdf = await renderStatement({
      earnings: [],
      from: at,
      to: at,
      language: "en",
    });
    expect(await textOfPdf(emptyPdf)).toContain("There were no jobs in this period.");
  });
});
