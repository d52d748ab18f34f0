/** Tests the laws of money in histories of bookings and jobs. Set `MONEY_SEED` and `MONEY_RUNS` to play other random ones. */
import { testHistories } from "../../support/money-histories/play.ts";

await testHistories(1, 26, [
  // A refund that was paid in cash counts like any other.
  "booking/100/good: cancel@late keep@late goodwillRest",
  "job/50/good: cancel@late keep@late goodwill",
  // No list names an amount to pay by hand while the bank has the money.
  "job/50/good: chargeback lost complete@late keep@late",
  "job/50/good: chargeback complete@late keep@late lost",
  "booking/50/good: chargeback lost cancel@late keep@late",
  "booking/50/good: chargeback cancel@late keep@late lost",
  // The list counts a dashboard refund whose webhook waits.
  "job/50/good: cancel@late keep@late dashboard@late keep@late",
  "booking/50/good: cancel@late dashboard@late keep@late",
  // A manager's failed refund is due once, but two successful refunds add up.
  "booking/0/closed: cancel byHand byHand",
  "booking/50/closed: cancel@late byHand@late byHand",
  "booking/0/good: cancel byHand byHand",
  // An unsent refund waits for a dispute's decision.
  "booking/50/good: cancel@wait chargeback@wait lost",
  "booking/50/good: cancel@wait chargeback@wait won",
  // A refund after the payout leaves a debt.
  "job/50/good/stripe: complete payout goodwill goodwillRest",
  "job/50/good: complete payout goodwill repaid goodwill forgiven",
  // A dispute holds the money back, and is decided once.
  "job/0/good: noShow payout upheld",
  "job/0/closed: complete complain payout inPart resend appeal payout",
  "job/0/good: complete goodwill complain@late inPart@late keep@late",
  // The statement with a bill's payment may come before, during or after the dispute.
  "account/0/good: complete transfer statement complain inPart repaid",
  "account/0/good: complete transfer complain statement upheld forgiven",
  "account/0/good: complete transfer complain inPart statement",
  "account/0/good: complete complain transfer inPart transfer appeal",
]);
