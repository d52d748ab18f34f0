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
