/**
 * Tests known failure sequences in which a payer's money could be kept wrongly. test/system/payment-invariant.test.ts
 * searches for other sequences.
 */
import { expect, it } from "@jest/globals";
import { setUpPaymentSteps } from "../../support/fixtures/payment-steps.ts";

const { begin, read } = await setUpPaymentSteps();

const forBookingAndJob = (state) => [state, state];
const BOUGHT = { hasBought: true, owed: 0, isStuck: false };
const REFUNDED = { hasBought: false, owed: 0, isStuck: false };

it("a payment is refunded exactly once if its event was dead-lettered and then discarded", async () => {
  const { take, look } = await begin();
  await take("payIntoDeadLetters", "discard");
  expect(await look()).toMatchObject(forBookingAndJob({ isStuck: true }));
  expect((await read("/ops/billing/state")).stuck).toBe(2);
  expect(await take("refund")).toEqual(forBookingAndJob("PAYMENT_UNCONFIRMED"));
  await take("hoursPass");
  expect(await look()).toEqual(forBookingAndJob(REFUNDED));
  await take("pauseBilling", "acceptAgain", "restore", "replay", "resume");
  expect(await look()).toEqual(forBookingAndJob(REFUNDED));
});

it("compensating the saga refunds a payment whose event was dead-lettered", async () => {
  const { take, look } = await begin();
  await take("payIntoDeadLetters", "hoursPass", "compensate");
  expect(await look()).toEqual(forBookingAndJob(REFUNDED));
  await take("replay");
  expect(await look()).toEqual(forBookingAndJob(REFUNDED));
});

it.each([[["refund"]], [["hoursPass", "compensate"]]])(
  "a refund is reported as stuck if the cancellation event was discarded, and is paid once after the steps %j",
  async (remedy) => {
    const { take, look } = await begin();
    await take("pay");
    expect(await look()).toEqual(forBookingAndJob(BOUGHT));
    await take("cancelIntoDeadLetters", "discard");
    expect(await look()).toMatchObject([
      { owed: 600, isStuck: true },
      { owed: 8_000, isStuck: true },
    ]);
    await take(...remedy);
    expect(await look()).toEqual(forBookingAndJob(BOUGHT));
    await take("restore", "replay");
    expect(await look()).toEqual(forBookingAndJob(BOUGHT));
  },
);

it("a manual refund is deducted from the refund for a cancellation that the paused billing service has not yet seen", async () => {
  const { take, look } = await begin();
  await take("pay", "pauseBilling", "cancel", "refundByHand");
  expect(await look()).toMatchObject([{ owed: 400 }, { owed: 7_800 }]);
  await take("resume");
  expect(await look()).toEqual(forBookingAndJob(BOUGHT));
});

it.each([["replay"], ["refund"]])(
  "a manual refund made before a cancellation does not reduce the cancellation's refund (operator's action: %s)",
  async (remedy) => {
    const { take, look } = await begin();
    await take("pay", "refundByHand", "cancelIntoDeadLetters");
    await look();
    await take(remedy);
    // The job's cancellation already refunds the whole payment, so the manager's refund can't be paid in addition.
    expect(await look()).toMatchObject([{ owed: -200 }, { owed: 0 }]);
    await take("replay");
  },
);

it("a completed job is reported as stuck while its tradesperson is unpaid, until the lost event is replayed", async () => {
  const { take, look } = await begin();
  await take("pay", "completeIntoDeadLetter", "discard");
  expect(await look()).toMatchObject([{ isStuck: false }, { isStuck: true }]);
  await take("daysPass");
  expect(await take("refund")).toEqual(["NO_REFUND_DUE"]);
  await take("restore", "replay");
  expect(await look()).toEqual(forBookingAndJob(BOUGHT));
});
