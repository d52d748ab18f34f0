/**
 * A simulated manager who goes through one month after another: fee invoices, cash, a bank statement with an overpayment,
 * a debit and a reversal, paying credit back, and closing. Meanwhile the resident pays by a debit, of which some bounce.
 */
import type { Db } from "mongodb";
import { invoices } from "../../../services/billing/invoices/repository.ts";
import { bank, cash } from "../../../services/billing/ledger/accounts.ts";
import { POSTINGS, type PostingDoc } from "../../../services/billing/ledger/postings.ts";
import { CARD } from "../../world/paying.ts";
import type { Answer, Body, Rest } from "../../world/product.ts";
import type { Settled } from "./house.ts";
import { Inhabitant } from "./inhabitant.ts";

const FEE = 10_000;
const PAYERS = ["Cora Cash", "Tom Transfer"];
/** The money of the nth month moves on the nth day after this one, so that it is past and can be closed. */
const FIRST_DAY = Date.UTC(2000, 0, 1);
const DAY_MS = 86_400_000;

type Place = "bank" | "cash";
type BankLine = [kind: string, text: string, amount: number];

/** Adds two flats to the building, and a monthly fee. No fault may be under way. @returns the plan's id */
export async function planFees({ till, house, olga }: Settled): Promise<string> {
  const rest = till.rest.as(house.manager);
  const building = `/buildings/${house.buildingId}`;
  const settings = { iban: "DE89370400440532013000", currency: "EUR" };
  await rest.ok(200, rest.patch(`${building}/billing`, settings));
  const units: object[] = [{ unitId: house.unitId, holders: [{ payerId: olga.id }] }];
  for (const [index, name] of PAYERS.entries()) {
    const unit = await rest.ok(
      201,
      rest.post(`${building}/units`, { name: `B${index}` }),
    );
    units.push({ unitId: unit.body.id, holders: [{ name }] });
  }
  await rest.ok(200, rest.call("PUT", `${building}/fee-units`, { units }));
  const plan = {
    name: "Fee",
    basis: "unit",
    amount: FEE,
    interval: "month",
    from: "2020-01-01",
  };
  return (await rest.ok(201, rest.post(`${building}/charge-plans`, plan))).body.id;
}

export class Treasurer extends Inhabitant {
  readonly #settled: Settled;
  readonly #planId: string;
  readonly #building: string;
  /** What the accepted requests have moved. */
  readonly #moved: Record<Place, number> = { bank: 0, cash: 0 };
  readonly #counts = { invoices: 0, statements: 0, reversals: 0, bounces: 0, closed: 0 };
  readonly #refusals: string[] = [];
  /** A request was never answered, so its effect is unknown. */
  #isUnsure = false;
  #months = 0;

  constructor(settled: Settled, planId: string, urlOf: () => string) {
    super(settled, urlOf);
    this.#settled = settled;
    this.#planId = planId;
    this.#building = `/buildings/${settled.house.buildingId}`;
    this.live(() => this.#month(this.#months++));
  }

  get told(): string {
    const { invoices, statements, reversals, bounces, closed } = this.#counts;
    return `${invoices} fee invoices, ${statements} statements, ${reversals} reversals, ${bounces} bouncing debits, ${closed} periods closed`;
  }

  /** Compares the books with what was answered, which finds money that is lost or doubled in all of them alike. */
  async faults(billing: Db): Promise<string[]> {
    if (this.#isUnsure) return this.#refusals;
    const { buildingId } = this.#settled.house;
    const faults = [...this.#refusals];
    for (const [place, accountOf] of [
      ["bank", bank],
      ["cash", cash],
    ] as const) {
      const postings = await billing
        .collection<PostingDoc>(POSTINGS)
        .find({ account: accountOf(buildingId) })
        .toArray();
      const balance = postings.reduce((sum, { amount }) => sum + amount, 0);
      if (balance !== this.#moved[place])
        faults.push(`The ledger has ${balance} in ${place}, not ${this.#moved[place]}.`);
    }
    const fees = await invoices(billing).countDocuments({ runId: { $type: "string" } });
    if (fees !== this.#counts.invoices)
      faults.push(`There are ${fees} fee invoices, not ${this.#counts.invoices}.`);
    return faults;
  }

  async #month(n: number): Promise<void> {
    const day = new Date(FIRST_DAY + n * DAY_MS).toISOString().slice(0, 10);
    const fees = await this.#charge(
      new Date(Date.UTC(2020, n)).toISOString().slice(0, 7),
    );
    const [cora, tom] = PAYERS.map((name) =>
      fees.find(({ buyer }) => buyer.name === name),
    );
    const olga = fees.find(({ payerId }) => payerId !== null);
    if (!cora || !tom || !olga) return;
    await Promise.all([
      this.#inCash(cora, day),
      this.#byTransfer(tom, day, n % 3 === 1),
      this.#byDebit(olga, n % 2 === 0),
    ]);
    const close = (rest: Rest) =>
      rest.post(`${this.#building}/periods`, { until: day }, keyOf(`close-${day}`));
    if (await this.#ask(close, ({ code }) => code !== "PERIOD_UNBOOKED"))
      this.#counts.closed++;
  }

  /** @returns the month's invoices */
  async #charge(period: string): Promise<Body[]> {
    const run = await this.#ask((rest) =>
      rest.post(`/charge-plans/${this.#planId}/runs`, { period }),
    );
    if (!run) return [];
    this.#counts.invoices += PAYERS.length + 1;
    const path = `/charge-runs/${run.id}`;
    await this.#ask((rest) => rest.post(`${path}/issue`));
    if (
      !(await this.#ask(
        (rest) => rest.get(path),
        ({ status }) => status !== "issuing",
      ))
    )
      return [];
    const { buildingId } = this.#settled.house;
    const found = await this.#ask((rest) =>
      rest.get(`/invoices?buildingId=${buildingId}&kind=invoice&limit=100`),
    );
    return (found?.items ?? []).filter((one: Body) =>
      one.period?.from.startsWith(period),
    );
  }

  /** She pays too much, and gets the change. The amounts are the same day after day, so each says that it is other money. */
  async #inCash({ accountId }: Body, day: string): Promise<void> {
    for (const [what, amount] of [
      ["receipts", FEE + 700],
      ["repayments", -700],
    ] as const) {
      const body = { way: "cash", day, amount: Math.abs(amount), separate: true };
      const record = (rest: Rest) =>
        rest.post(`/payer-accounts/${accountId}/${what}`, body, keyOf(`${what}-${day}`));
      if (!(await this.#ask(record))) return;
      this.#moved.cash += amount;
    }
  }

  async #byTransfer(
    { reference }: Body,
    day: string,
    isReversed: boolean,
  ): Promise<void> {
    const paid = FEE + 6_000;
    const isBooked = await this.#upload(day, [
      ["Gutschrift", reference, paid],
      ["Lastschrift", "Gas", -2_500],
    ]);
    if (
      isBooked &&
      isReversed &&
      (await this.#upload(day, [["Storno", reference, -paid]]))
    )
      this.#counts.reversals++;
  }

  async #upload(day: string, lines: readonly BankLine[]): Promise<boolean> {
    const rows = lines.map(
      ([kind, text, amount]) => `${day};${kind};${text};${amount / 100},00`,
    );
    const file = Buffer.from(
      ["Buchungstag;Buchungstext;Verwendungszweck;Betrag", ...rows].join("\n"),
    );
    const path = `${this.#building}/statements?name=${day}.csv`;
    if (!(await this.#ask((rest) => rest.call("POST", path, file)))) return false;
    this.#counts.statements++;
    for (const [, , amount] of lines) this.#moved.bank += amount;
    return true;
  }

  async #byDebit({ id }: Body, bounces: boolean): Promise<void> {
    const asked = await this.insist((rest) =>
      rest.post(`/invoices/${id}/pay`, {}, keyOf(`pay-${id}`)),
    );
    // Credit may have paid it.
    if (!asked || asked.status >= 300) return;
    const payUrl = await this.payPageOf(id);
    if (payUrl === undefined) return;
    const number = bounces ? CARD.debitBounces : CARD.debit;
    await fetch(payUrl, {
      method: "POST",
      body: new URLSearchParams({ number, do: "pay" }),
    });
    if (bounces) this.#counts.bounces++;
  }

  /** Asks as the manager, until the answer `isFinal`. @returns its body; undefined if there is none, or it is a refusal */
  async #ask(
    ask: (rest: Rest) => Promise<Answer>,
    isFinal: (body: Body) => boolean = () => true,
  ): Promise<Body> {
    const answer = await this.insist(async (rest) => {
      const got = await ask(rest);
      return isFinal(got.body) ? got : { ...got, status: 503 };
    }, this.#settled.house.manager);
    if (!answer) this.#isUnsure = true;
    else if (answer.status < 300) return answer.body;
    else this.#refusals.push(`The treasurer was refused: ${JSON.stringify(answer.body)}`);
    return undefined;
  }
}

const keyOf = (key: string) => ({ "idempotency-key": key });
