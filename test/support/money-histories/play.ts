/** Plays histories of payments side by side, so that they share the pauses of billing and the waits. */
import { expect, it } from "@jest/globals";
import { DAY_MS, earlier, later } from "#backbone/basics";
import { findBrokenBankLaws } from "./bank.ts";
import { createBillSteps, findBrokenBillLaws } from "./bills.ts";
import { setUpMoneyHouse } from "./house.ts";
import { inventHistories } from "./invent.ts";
import { findBrokenLaws } from "./laws.ts";
import {
  checkUndisputed,
  createSteps,
  isBankHolding,
  payProvider,
  sum,
} from "./steps.ts";

const BATCH_SIZE = 50;

/**
 * Declares the tests of the given histories and of random ones. `MONEY_SEED` and `MONEY_RUNS` replace the first two
 * arguments, and `MONEY_HISTORIES` plays only the histories that it lists, separated by semicolons.
 */
export async function testHistories(
  seed: number,
  runs: number,
  given: string[] = [],
): Promise<void> {
  const { MONEY_SEED = seed, MONEY_RUNS = runs, MONEY_HISTORIES } = process.env;
  const texts = MONEY_HISTORIES?.split(";") ?? [
    ...given,
    ...(await inventHistories(Number(MONEY_SEED), Number(MONEY_RUNS))),
  ];
  const house = await setUpMoneyHouse();
  for (let first = 0; first < texts.length; first += BATCH_SIZE) {
    const batch = texts.slice(first, first + BATCH_SIZE);
    it(`with seed ${MONEY_SEED}, no law is broken in the histories ${first + 1} to ${first + batch.length}`, async () => {
      expect(await play(house, batch)).toEqual([]);
    });
  }
}

async function begin(house, text: string) {
  const [head, steps] = text.split(":").map((part) => part.trim());
  const [kind, percent, card, way = "bank"] = head.split("/");
  const order = await house.order(kind, percent, way);
  const amounts = {
    granted: 0,
    open: 0,
    claimed: 0,
    bank: 0,
    cash: 0,
    toProvider: 0,
    transferred: 0,
  };
  return {
    ...order,
    ...amounts,
    text,
    card,
    percent,
    steps: steps.split(" ").filter(Boolean),
    broken: [],
  };
}

async function play(house, texts: string[]) {
  await house.setMode("");
  const histories = [];
  for (const text of texts) histories.push(await begin(house, text));
  await house.calm();
  for (const history of histories.filter(({ onAccount }) => !onAccount))
    history.paymentId = await house.pay(history.subjectId, history.card);
  await house.calm();
  while (histories.some(({ steps }) => steps.length > 0))
    for (const mode of ["", "late", "wait"]) await playInMode(house, histories, mode);
  // Every history ends in the same way: the work is finished, and the operator and the manager do what their lists say.
  const jobs = histories.filter(({ firm }) => firm);
  await playRound(
    house,
    jobs.filter(({ hasEnded }) => !hasEnded),
    "",
    ({ hasComplaint }) => (hasComplaint ? "dismissed" : "complete"),
  );
  await playRound(house, histories, "", () => "payBack");
  await playRound(house, histories, "", () => "settle");
  await playRound(house, jobs, "", () => "payout");
  const bills = jobs.filter(({ onAccount }) => onAccount);
  for (const name of ["statement", "transfer", "statement"])
    await playRound(house, bills, "", () => name);
  await readStuckList(house, histories);
  const results = [];
  for (const history of histories)
    results.push({
      history: history.text,
      broken: await (history.onAccount ? findBrokenBillLaws : findBrokenLaws)(
        house,
        history,
      ),
    });
  results.push({ history: "all", broken: await findBrokenBankLaws(house) });
  return results.filter(({ broken }) => broken.length > 0);
}

/** Plays the next steps of all histories for as long as these steps need the given pause. */
async function playInMode(house, histories, mode: string): Promise<void> {
  const listReady = () =>
    histories.filter(({ steps: [next] }) => next && (next.split("@")[1] ?? "") === mode);
  if (listReady().length === 0) return;
  await house.setMode(mode);
  while (listReady().length > 0)
    await playRound(house, listReady(), mode, ({ steps }) => steps.shift().split("@")[0]);
  await house.setMode("");
  for (const history of histories) noteSentRefunds(history, "");
}

async function playRound(house, histories, mode: string, takeName): Promise<void> {
  const names = histories.map(takeName);
  if (names.some((name) => /keep|payBack/.test(name)))
    await readStuckList(house, histories);
  const failed = await house.list("/ops/billing/refunds?status=failed");
  await checkFailedRefundsAreShown(house, histories);
  const steps = { ...createSteps(house), ...createBillSteps(house) };
  for (const [index, history] of histories.entries()) {
    history.failed = failed.filter(({ paymentId }) => paymentId === history.paymentId);
    if (names[index] !== "payout") await steps[names[index]](history);
  }
  await payOut(
    house,
    histories.filter((_, index) => names[index] === "payout"),
  );
  await house.calm();
  for (const history of histories) noteSentRefunds(history, mode);
}

async function checkFailedRefundsAreShown(house, histories): Promise<void> {
  const stored = await house.billing("refunds").find({ status: "failed" }).toArray();
  const lists = [
    await house.list("/failed-refunds?", house.olga),
    await house.list(`/failed-refunds?buildingId=${house.buildingId}`, house.manager),
  ];
  for (const history of histories) {
    const sumOwn = (refunds) =>
      sum(refunds.filter(({ paymentId }) => paymentId === history.paymentId));
    if (lists.some((list) => sumOwn(list) !== sumOwn(stored)))
      history.broken.push("a failed refund is shown to the resident and the manager");
  }
}

/** Updates the model after billing has sent the refunds that it can send in this mode. */
function noteSentRefunds(history, mode: string): void {
  if (mode === "wait") return;
  if (history.card === "good")
    history.open = mode || isBankHolding(history) ? history.open - history.claimed : 0;
  history.claimed = 0;
}

/** Lets the check of payments run and its two minutes of grace pass, and notes what it lists. */
async function readStuckList(house, histories): Promise<void> {
  for (const minutes of [1, 3]) await house.passMinutes(minutes);
  const items = await house.list("/ops/billing/stuck-payments?status=succeeded");
  for (const history of histories)
    history.stuck = items.find(({ payment }) => payment.id === history.paymentId)?.reason;
}

/** Makes only these jobs due, and pays them. Moving the clock instead would end the other jobs' time for a complaint. */
async function payOut(house, histories): Promise<void> {
  if (histories.length === 0) return;
  const { manager, buildingId, attempt, clock } = house;
  const setDue = (dueAt: Date) =>
    house
      .billing("earnings")
      .updateMany(
        { _id: { $in: histories.map(({ id }) => id) }, status: "payable" },
        { $set: { dueAt } },
      );
  await setDue(earlier(clock(), 1_000));
  const { items } = await attempt(
    manager,
    "GET",
    `/buildings/${buildingId}/payout-preview`,
  );
  const paid = items.filter(({ way }) => way === "bank" || way === "provider");
  const { amount = 0, transferred = 0 } =
    (await attempt(manager, "POST", `/buildings/${buildingId}/payout-runs`, {})) ?? {};
  expect(amount + transferred).toBe(sum(paid, ({ net }) => net));
  for (const history of histories) {
    const item = items.find(({ id }) => id === history.id);
    history.isHeld = item?.way === "held";
    if (item) checkUndisputed(history);
    if (paid.includes(item)) payProvider(history, item.net);
    if (item?.way === "provider") history.transferred += item.net;
  }
  await setDue(later(clock(), 30 * DAY_MS));
}
