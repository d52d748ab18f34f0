/** Tests providers' earnings and the payout runs that pay them. */
import { describe, expect, it } from "@jest/globals";
import {
  applyJobEventToEarning,
  computeAmountsAfterRefund,
  deductRefunds,
  type EarningDoc,
  type JobEvent,
} from "../../../services/billing/sources/payouts/model.ts";
import {
  newPayoutRun,
  type PayoutAccountDoc,
} from "../../../services/billing/sources/payouts/run.ts";
import { renderSepaTransferFile } from "../../../services/billing/sources/payouts/sepa-file.ts";
import { codeOf } from "../../support/code-of.ts";

const now = new Date("2027-03-01T09:00:00Z");
const jobEvent = (changes: Partial<JobEvent> = {}): JobEvent => ({
  jobId: "job",
  quoteId: "quote",
  title: "Windows",
  providerId: "bright",
  providerUserId: "pat",
  customerId: "olga",
  buildingId: "lime",
  ticketId: null,
  amount: 1_000,
  currency: "EUR",
  commission: 100,
  refundAmount: null,
  paymentId: "payment",
  from: "payment_pending",
  to: "booked",
  version: 2,
  ...changes,
});
const applyEvents = (...steps: Partial<JobEvent>[]): EarningDoc | null =>
  steps.reduce<EarningDoc | null>(
    (before, changes) => applyJobEventToEarning(before, jobEvent(changes), now) ?? before,
    null,
  );

describe("provider earnings", () => {
  it("an earning is held until the job is completed, and is due after the dispute period", () => {
    expect(applyEvents({})?.status).toBe("held");
    const completed = applyEvents({}, { from: "delivered", to: "completed", version: 5 });
    expect(completed).toMatchObject({
      status: "payable",
      amount: 1_000,
      commission: 100,
    });
    expect(completed?.dueAt?.getTime()).toBeGreaterThan(
      now.getTime() + 2 * 24 * 3_600_000,
    );
  });

  it("an unpaid job earns nothing, and an outdated event changes nothing", () => {
    expect(applyEvents({ to: "cancelled", refundAmount: 0 })).toBeNull();
    expect(
      applyEvents({ from: "delivered", to: "completed", version: 5 }, { version: 2 })
        ?.status,
    ).toBe("payable");
  });

  it("a cancelled job earns the unrefunded part, with a proportional commission", () => {
    expect(
      computeAmountsAfterRefund({ amount: 999, commission: 100, refundAmount: 500 }),
    ).toEqual({
      amount: 499,
      commission: 50,
    });
    const cancel = (refundAmount: number) =>
      applyEvents({}, { from: "booked", to: "cancelled", version: 3, refundAmount });
    expect(cancel(400)).toMatchObject({ status: "payable", amount: 600, commission: 60 });
    expect(cancel(1_000)).toMatchObject({ status: "returned", amount: 0, commission: 0 });
  });

  it("a refund reduces the earning and commission proportionally, and a full refund marks it as returned", () => {
    const completed = applyEvents({}, { from: "delivered", to: "completed", version: 5 });
    const afterRefund = (refundedAmount: number) =>
      deductRefunds(completed as EarningDoc, { amount: 1_000, refundedAmount }, now);
    expect(afterRefund(0)).toBe(completed);
    expect(afterRefund(250)).toMatchObject({
      status: "payable",
      amount: 750,
      commission: 75,
    });
    expect(afterRefund(1_000)).toMatchObject({
      status: "returned",
      amount: 0,
      commission: 0,
    });
  });

  it("a disputed job's earning is not paid out", () => {
    const disputed = { from: "completed", to: "disputed", version: 6 } as const;
    expect(
      applyEvents({}, { from: "delivered", to: "completed", version: 5 }, disputed)
        ?.status,
    ).toBe("stopped");
  });
});

describe("a payout run", () => {
  const earning = (changes: Partial<EarningDoc>): EarningDoc => ({
    ...(applyEvents(
      {},
      { from: "delivered", to: "completed", version: 5 },
    ) as EarningDoc),
    ...changes,
  });
  const stamp = { version: 1, createdAt: now, updatedAt: now };
  const account: PayoutAccountDoc = {
    _id: "pat",
    holder: "Pat & Sons <Ltd>",
    iban: "DE89370400440532013000",
    ...stamp,
  };
  const house = {
    buildingId: "lime",
    name: "Lime House",
    iban: "DE75512108001245126199",
  };
  const jobs = [earning({}), earning({ _id: "other-job", amount: 500, commission: 50 })];

  it("pays each provider once for all jobs, and skips providers without a bank account", () => {
    const earningWithoutAccount = earning({
      _id: "third",
      providerId: "rob",
      providerUserId: "rob",
    });
    const run = newPayoutRun(
      "run",
      house,
      [...jobs, earningWithoutAccount],
      [account],
      now,
    );
    expect(run.payouts).toMatchObject([
      { providerId: "bright", amount: 1_350, jobIds: ["job", "other-job"] },
    ]);
    expect(run.amount).toBe(1_350);
    expect(
      codeOf(() => newPayoutRun("run", house, [earningWithoutAccount], [account], now)),
    ).toBe("NOTHING_TO_PAY_OUT");
    expect(
      codeOf(() => newPayoutRun("run", { ...house, iban: null }, jobs, [account], now)),
    ).toBe("HOUSE_ACCOUNT_MISSING");
  });

  it("creates a SEPA transfer file with escaped names, for euros only", () => {
    const run = newPayoutRun(
      "0197b5c4-0000-7000-8000-000000000001",
      house,
      jobs,
      [account],
      now,
    );
    const xml = renderSepaTransferFile(run, "2027-03-01");
    expect(xml).toContain("<Nm>Pat &amp; Sons Ltd</Nm>");
    expect(xml).toContain('<InstdAmt Ccy="EUR">13.50</InstdAmt>');
    expect(xml).toContain("<MsgId>0197b5c4000070008000000000000001</MsgId>");
    expect(
      codeOf(() => renderSepaTransferFile({ ...run, currency: "USD" }, "2027-03-01")),
    ).toBe("PAYOUT_NOT_SEPA");
  });

  describe("with accounts in other countries", () => {
    function createRun(ibans: string[], payer = house, currency = "EUR") {
      const due = ibans.map((id) =>
        earning({ _id: id, providerId: id, providerUserId: id, currency }),
      );
      const accounts = ibans.map((iban) => ({ ...account, _id: iban, iban }));
      return newPayoutRun("run", payer, due, accounts, now);
    }
    const listPayees = (run) =>
      renderSepaTransferFile(run, "2027-03-01")
        .match(/(?<=<IBAN>)[^<]*/g)
        .slice(1);

    it("books all payouts, and has only those within the EEA in the SEPA file and its totals", () => {
      const run = createRun(["DE02", "CH93", "NO93", "TR33", "GB29"]);
      expect(run.amount).toBe(4_500);
      expect(run.payouts.flatMap(({ iban, isByHand }) => (isByHand ? iban : []))).toEqual(
        ["CH93", "TR33", "GB29"],
      );
      expect(listPayees(run)).toEqual(["DE02", "NO93"]);
      expect(
        renderSepaTransferFile(run, "2027-03-01").match(/(?<=<(NbOfTxs|CtrlSum)>)[^<]*/g),
      ).toEqual(["2", "18.00", "2", "18.00"]);
    });

    it("has no SEPA file if every payout is to be made by hand", () => {
      expect(codeOf(() => listPayees(createRun(["TR33"])))).toBe("PAYOUT_NOT_SEPA");
    });

    it("keeps a Swiss account in the file of a building with a Swiss account", () => {
      const run = createRun(["CH93", "GB29"], { ...house, iban: "CH56" });
      expect(listPayees(run)).toEqual(["CH93"]);
    });

    it("marks no payout in another currency, which has no SEPA file", () => {
      expect(createRun(["TR33"], house, "TRY").payouts[0].isByHand).toBeUndefined();
    });

    it("does not change the file of a run that an earlier release has created", () => {
      const run = createRun(["DE02", "CH93"]);
      const payouts = run.payouts.map(({ isByHand: _, ...payout }) => payout);
      expect(listPayees({ ...run, payouts })).toEqual(["DE02", "CH93"]);
    });
  });

  it.each([
    ["DE", "Şule Yılmaz’s Fensterdienst 4–6", "Sule Yilmaz's Fensterdienst 4-6"],
    ["DE", "Müller & Söhne, Straße", "Müller &amp; Söhne, Straße"],
    ["DE", "Mu\u0308ller", "Müller"],
    ["DE", "Олена „Шевченко“", "Olena Shevchenko"],
    ["DE", "Щ".repeat(70), "Shch".repeat(18).slice(0, 70)],
    ["DE", "@!", "NOTPROVIDED"],
    ["NL", "Müller & Söhne", "Muller + Sohne"],
  ])("the file for a bank in %s spells the name %s as %s", (country, name, spelled) => {
    const payer = { ...house, name, iban: `${country}00` };
    const run = newPayoutRun("run", payer, jobs, [{ ...account, holder: name }], now);
    const names = renderSepaTransferFile(run, "2027-03-01").match(/(?<=<Nm>)[^<]*/g);
    expect(names).toEqual([spelled, spelled, spelled]);
  });
});
