/**
 * Tests that, within minutes, every successful payment has bought what it was for, has been refunded, or is listed as
 * stuck. Set `PAYMENT_SEED` and `PAYMENT_RUNS` to try more sequences.
 */
import { expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { setUpPaymentSteps } from "../support/fixtures/payment-steps.ts";

const { begin } = await setUpPaymentSteps();

const anyOf = (...names) => fc.constantFrom(...names);
const anyStep = anyOf(
  ...["pay", "payIntoDeadLetters", "cancel", "cancelIntoDeadLetters", "acceptAgain"],
  ...["pauseOwners", "pauseBilling", "resume", "replay", "discard", "restore"],
  ...["compensate", "refund", "minutesPass", "hoursPass"],
);
/** Random sequences of steps. The second step is always a payment, because a sequence without one would test nothing. */
const sequences = await fc.sample(
  fc.tuple(
    anyOf("minutesPass", "pauseOwners", "pauseBilling"),
    anyOf("pay", "payIntoDeadLetters"),
    fc.array(anyStep, { minLength: 4, maxLength: 9 }),
  ),
  {
    seed: Number(process.env.PAYMENT_SEED ?? 1),
    numRuns: Number(process.env.PAYMENT_RUNS ?? 12),
    plugins: [fc.unbiased()],
  },
);

it.each(sequences.map((steps) => [steps.flat()]))(
  "after the steps %j, a payment is listed as stuck only while a refund is owed, and an operator can resolve it",
  async (steps) => {
    const { take, look } = await begin();
    await take(...steps);
    for (const { owed, isStuck } of await look()) {
      expect(owed).toBeGreaterThanOrEqual(0);
      expect(isStuck).toBe(owed > 0);
    }
    // After any sequence, an operator can resolve all payments, and replaying old messages afterwards changes nothing.
    await take(
      "resume",
      "discard",
      "hoursPass",
      "minutesPass",
      "refund",
      "restore",
      "replay",
    );
    const paid = await look();
    expect(paid.length).toBeGreaterThanOrEqual(2);
    expect(paid).toMatchObject(paid.map(() => ({ owed: 0, isStuck: false })));
  },
);
