/** The known ways to keep a payer's money. test/system/payment-invariant.test.ts looks for others. */
import { expect, it } from "@jest/globals";
import { setUpPaymentSteps } from "../support/fixtures/payment-steps.ts";

const { begin, read } = await setUpPaymentSteps();

const both = (state) => [state, state];
const BOUGHT = { hasBought: true, owed: 0, isStuck: false };
const REFUNDED = { hasBought: false, owed: 0, isStuck: false };

it("refunds a payment whose dead letter was discarded, and only once", async () => {
  const { take, look } = await begin();
  await take("payIntoDeadLetters", "discard");
  expect(await look()).toMatchObject(both({ isStuck: true }));
  expect((await read("/ops/billing/state")).stuck).toBe(2);
  expect(await take("refund")).toEqual(both("PAYMENT_UNCONFIRMED"));
  await take("hoursPass");
  expect(await look()).toEqual(both(REFUNDED));
  await take("pauseBilling", "acceptAgain", "restore", "replay", "resume");
  expect(await look()).toEqual(both(REFUNDED));
});

it("refunds when an operator undoes a paid hold whose dead letter is open", async () => {
  const { take, look } = await begin();
  await take("payIntoDeadLetters", "hoursPass", "compensate");
  expect(await look()).toEqual(both(REFUNDED));
  await take("replay");
  expect(await look()).toEqual(both(REFUNDED));
});

it.each([[["refund"]], [["hoursPass", "compensate"]]])(
  "lists a cancellation's lost refund, and makes it once after %j",
  async (remedy) => {
    const { take, look } = await begin();
    await take("pay");
    expect(await look()).toEqual(both(BOUGHT));
    await take("cancelIntoDeadLetters", "discard");
    expect(await look()).toMatchObject([
      { owed: 600, isStuck: true },
      { owed: 8_000, isStuck: true },
    ]);
    await take(...remedy);
    expect(await look()).toEqual(both(BOUGHT));
    await take("restore", "replay");
    expect(await look()).toEqual(both(BOUGHT));
  },
);

it("counts a manager's refund during a pause towards the cancellation", async () => {
  const { take, look } = await begin();
  await take("pay", "pauseBilling", "cancel", "refundByHand");
  expect(await look()).toMatchObject([{ owed: 400 }, { owed: 7_800 }]);
  await take("resume");
  expect(await look()).toEqual(both(BOUGHT));
});

it.each([["replay"], ["refund"]])(
  "pays a manager's refund from before the cancellation on top, when the rest is sent by %s",
  async (remedy) => {
    const { take, look } = await begin();
    await take("pay", "refundByHand", "cancelIntoDeadLetters");
    await look();
    await take(remedy);
    // The job's refund is the whole payment, so nothing can come on top.
    expect(await look()).toMatchObject([{ owed: -200 }, { owed: 0 }]);
    await take("replay");
  },
);

it("lists a completed job whose provider is not paid, until its event is replayed", async () => {
  const { take, look } = await begin();
  await take("pay", "completeIntoDeadLetter", "discard");
  expect(await look()).toMatchObject([{ isStuck: false }, { isStuck: true }]);
  await take("daysPass");
  expect(await take("refund")).toEqual(["NO_REFUND_DUE"]);
  await take("restore", "replay");
  expect(await look()).toEqual(both(BOUGHT));
});
