/**
 * A simulated manager who does the bookkeeping of one month after another. Each month has fee invoices, a cash payment
 * with change, a bank statement with an overpayment and a debit, and a closing of the books. Some transfers are
 * reversed. The resident pays by direct debit, and every second debit bounces.
 */
import type { Db } from "mongodb";
import { CARD } from "#harness/paying";
import type { ApiResponse, Body, Rest } from "#harness/product";
import { bank, cash } from "../../../../services/billing/books/ledger/accounts.ts";
import {
  POSTINGS,
  type PostingDoc,
} from "../../../../services/billing/books/ledger/postings.ts";
import { plausibleYears } from "../../../../services/billing/documents/basics/plausible-days.ts";
import { invoices } from "../../../../services/billing/documents/invoices/repository.ts";
import type { BuildingFixture } from "./fixture.ts";
import { SimulatedUser } from "./simulated-user.ts";

const FEE_CENTS = 10_000;
const PAYERS = ["Cora Cash", "Tom Transfer"];
const [EARLIEST_YEAR, LAST_YEAR] = plausibleYears(new Date());
/** The year of the first fee. Billing still accepts it if a new year begins during the run. */
const FIRST_YEAR = EARLIEST_YEAR + 1;
/** The number of months that billing accepts. The treasurer stops when a long run has used them all. */
const MAX_MONTHS = (LAST_YEAR - FIRST_YEAR + 1) * 12;
/**
 * The payments for month n are dated n days after this day. That puts them in the past, so their period can be closed.
 */
const FIRST_DAY = Date.UTC(FIRST_YEAR, 0, 1);
const DAY_MS = 86_400_000;

type MoneyAccount = "bank" | "cash";
type BankLine = [kind: string, text: string, amount: number];

/**
 * Adds two flats and a monthly fee plan to the test building. Call it while no fault is active, because it doesn't
 * retry.
 * @returns the plan's id
 */
export async function createFeePlan({
  checkout,
  house,
  resident,
}: BuildingFixture): Promise<string> {
  const rest = checkout.rest.as(house.manager);
  const buildingPath = `/buildings/${house.buildingId}`;
  const settings = { iban: "DE89370400440532013000", currency: "EUR" };
  await rest.ok(200, rest.patch(`${buildingPath}/billing`, settings));
  const units: object[] = [{ unitId: house.unitId, holders: [{ payerId: resident.id }] }];
  for (const [index, name] of PAYERS.entries()) {
    const unit = await rest.ok(
      201,
      rest.post(`${buildingPath}/units`, { name: `B${index}` }),
    );
    units.push({ unitId: unit.body.id, holders: [{ name }] });
  }
  await rest.ok(200, rest.call("PUT", `${buildingPath}/fee-units`, { units }));
  const plan = {
    name: "Fee",
    basis: "unit",
    amount: FEE_CENTS,
    interval: "month",
    from: `${FIRST_YEAR}-01-01`,
  };
  return (await rest.ok(201, rest.post(`${buildingPath}/charge-plans`, plan))).body.id;
}

export class Treasurer extends SimulatedUser {
  readonly #fixture: BuildingFixture;
  readonly #planId: string;
  readonly #buildingPath: string;
  /** The balances in cents that the bank and cash accounts must have, according to the accepted requests. */
  readonly #expectedBalances: Record<MoneyAccount, number> = { bank: 0, cash: 0 };
  readonly #counts = { invoices: 0, statements: 0, reversals: 0, bounces: 0, closed: 0 };
  readonly #rejections: string[] = [];
  /** Whether a request got no response. Its effect is then unknown, so the balances can't be checked. */
  #hasUnansweredRequest = false;
  #monthCount = 0;

  constructor(fixture: BuildingFixture, planId: string, getUrl: () => string) {
    super(fixture, getUrl);
    this.#fixture = fixture;
    this.#planId = planId;
    this.#buildingPath = `/buildings/${fixture.house.buildingId}`;
    this.repeatAction(async () => {
      if (this.#monthCount < MAX_MONTHS) await this.#processMonth(this.#monthCount++);
    });
  }

  get summary(): string {
    const { invoices, statements, reversals, bounces, closed } = this.#counts;
    return `${invoices} fee invoices, ${statements} statements, ${reversals} reversals, ${bounces} bouncing debits, ${closed} periods closed`;
  }

  /**
   * Compares the ledger with the requests that were accepted, and describes each difference. This also finds a payment
   * that is lost or doubled in all collections alike, which a consistency check would miss.
   */
  async findErrors(billing: Db): Promise<string[]> {
    if (this.#hasUnansweredRequest) return this.#rejections;
    const { buildingId } = this.#fixture.house;
    const errors = [...this.#rejections];
    for (const [accountName, getAccountId] of [
      ["bank", bank],
      ["cash", cash],
    ] as const) {
      const postings = await billing
        .collection<PostingDoc>(POSTINGS)
        .find({ account: getAccountId(buildingId) })
        .toArray();
      const balance = postings.reduce((sum, { amount }) => sum + amount, 0);
      if (balance !== this.#expectedBalances[accountName])
        errors.push(
          `The ledger has ${balance} in ${accountName}, not ${this.#expectedBalances[accountName]}.`,
        );
    }
    const invoiceCount = await invoices(billing).countDocuments({
      runId: { $type: "string" },
    });
    if (invoiceCount !== this.#counts.invoices)
      errors.push(
        `There are ${invoiceCount} fee invoices, not ${this.#counts.invoices}.`,
      );
    return errors;
  }

  async #processMonth(n: number): Promise<void> {
    const day = new Date(FIRST_DAY + n * DAY_MS).toISOString().slice(0, 10);
    const feeInvoices = await this.#chargeFees(
      new Date(Date.UTC(FIRST_YEAR, n)).toISOString().slice(0, 7),
    );
    const [cashInvoice, transferInvoice] = PAYERS.map((name) =>
      feeInvoices.find(({ buyer }) => buyer.name === name),
    );
    const debitInvoice = feeInvoices.find(({ payerId }) => payerId !== null);
    if (!cashInvoice || !transferInvoice || !debitInvoice) return;
    await Promise.all([
      this.#payInCash(cashInvoice, day),
      this.#payByTransfer(transferInvoice, day, n % 3 === 1),
      this.#payByDebit(debitInvoice, n % 2 === 0),
    ]);
    const close = (rest: Rest) =>
      rest.post(
        `${this.#buildingPath}/periods`,
        { until: day },
        keyHeader(`close-${day}`),
      );
    if (await this.#sendAsManager(close, ({ code }) => code !== "PERIOD_UNBOOKED"))
      this.#counts.closed++;
  }

  /** Creates and issues the fee invoices for a month such as `2020-03`, and returns them. */
  async #chargeFees(period: string): Promise<Body[]> {
    const run = await this.#sendAsManager((rest) =>
      rest.post(`/charge-plans/${this.#planId}/runs`, { period }),
    );
    if (!run) return [];
    this.#counts.invoices += PAYERS.length + 1;
    const path = `/charge-runs/${run.id}`;
    await this.#sendAsManager((rest) => rest.post(`${path}/issue`));
    if (
      !(await this.#sendAsManager(
        (rest) => rest.get(path),
        ({ status }) => status !== "issuing",
      ))
    )
      return [];
    const { buildingId } = this.#fixture.house;
    const invoiceList = await this.#sendAsManager((rest) =>
      rest.get(`/invoices?buildingId=${buildingId}&kind=invoice&limit=100`),
    );
    return (invoiceList?.items ?? []).filter((invoice: Body) =>
      invoice.period?.from.startsWith(period),
    );
  }

  /**
   * Records a cash payment that is €7 too high, and then the repayment of the €7. The amounts repeat every day, so
   * `separate: true` tells the API that they are not duplicates.
   */
  async #payInCash({ accountId }: Body, day: string): Promise<void> {
    for (const [collection, amount] of [
      ["receipts", FEE_CENTS + 700],
      ["repayments", -700],
    ] as const) {
      const body = { way: "cash", day, amount: Math.abs(amount), separate: true };
      const record = (rest: Rest) =>
        rest.post(
          `/payer-accounts/${accountId}/${collection}`,
          body,
          keyHeader(`${collection}-${day}`),
        );
      if (!(await this.#sendAsManager(record))) return;
      this.#expectedBalances.cash += amount;
    }
  }

  async #payByTransfer(
    { reference }: Body,
    day: string,
    isReversed: boolean,
  ): Promise<void> {
    const paidCents = FEE_CENTS + 6_000;
    const isBooked = await this.#uploadStatement(day, [
      ["Gutschrift", reference, paidCents],
      ["Lastschrift", "Gas", -2_500],
    ]);
    if (
      isBooked &&
      isReversed &&
      (await this.#uploadStatement(day, [["Storno", reference, -paidCents]]))
    )
      this.#counts.reversals++;
  }

  async #uploadStatement(day: string, lines: readonly BankLine[]): Promise<boolean> {
    const rows = lines.map(
      ([kind, text, amount]) => `${day};${kind};${text};${amount / 100},00`,
    );
    const file = Buffer.from(
      ["Buchungstag;Buchungstext;Verwendungszweck;Betrag", ...rows].join("\n"),
    );
    const path = `${this.#buildingPath}/statements?name=${day}.csv`;
    if (!(await this.#sendAsManager((rest) => rest.call("POST", path, file))))
      return false;
    this.#counts.statements++;
    for (const [, , amount] of lines) this.#expectedBalances.bank += amount;
    return true;
  }

  async #payByDebit({ id }: Body, bounces: boolean): Promise<void> {
    const payResponse = await this.sendWithRetries((rest) =>
      rest.post(`/invoices/${id}/pay`, {}, keyHeader(`pay-${id}`)),
    );
    // The request may be rejected, because the payer's credit may already have paid the invoice.
    if (!payResponse || payResponse.status >= 300) return;
    const payUrl = await this.fetchPayUrl(id);
    if (payUrl === undefined) return;
    const cardNumber = bounces ? CARD.debitBounces : CARD.debit;
    await fetch(payUrl, {
      method: "POST",
      body: new URLSearchParams({ number: cardNumber, do: "pay" }),
    });
    if (bounces) this.#counts.bounces++;
  }

  /**
   * Sends a request as the manager, and repeats it until `isFinal` accepts the response's body.
   * @returns the body, or undefined if the request was rejected or got no response
   */
  async #sendAsManager(
    send: (rest: Rest) => Promise<ApiResponse>,
    isFinal: (body: Body) => boolean = () => true,
  ): Promise<Body> {
    const finalResponse = await this.sendWithRetries(async (rest) => {
      const response = await send(rest);
      return isFinal(response.body) ? response : { ...response, status: 503 };
    }, this.#fixture.house.manager);
    if (!finalResponse) this.#hasUnansweredRequest = true;
    else if (finalResponse.status < 300) return finalResponse.body;
    else
      this.#rejections.push(
        `The treasurer was refused: ${JSON.stringify(finalResponse.body)}`,
      );
    return undefined;
  }
}

const keyHeader = (key: string) => ({ "idempotency-key": key });
