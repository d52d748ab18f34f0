/**
 * The steps of histories, and the model of what they promise. In a history, `granted` is all that the resident was
 * promised. `open` is the part of it that is for a cancellation and has not reached her, and `claimed` is the part of
 * `open` that a manager has asked for again. `bank` and `cash` have reached her outside the payment provider.
 * Everybody follows the manual: the operator pays by hand only an amount that a list names without a warning.
 * A step returns a falsy value if the product has rejected it.
 */
const WHY = { reason: "By the manual." };

export const sum = (items, getAmount = ({ amount }) => amount): number =>
  items.reduce((total, item) => total + getAmount(item), 0);
/** Returns what the provider earns of an amount, at a commission of 10 %. */
export const toShare = (amount: number): number => amount - Math.round(amount / 10);
export const sumCardRefunds = (house, history): number =>
  sum(house.findRemote(history).refunds.filter(({ status }) => status === "succeeded"));
export const sumPaidBack = (house, history): number =>
  sumCardRefunds(house, history) + history.bank + history.cash;
export const isBankHolding = ({ dispute }): boolean =>
  dispute === "open" || dispute === "lost";

function grant(history, amount: number): number {
  const granted = Math.min(amount, history.paid - history.granted);
  history.granted += granted;
  return granted;
}

function reduceOpen(history, open: number): void {
  history.open = Math.max(0, Math.min(history.open, open));
  history.claimed = Math.min(history.claimed, history.open);
}

export async function findListedDebt({ attempt, manager, buildingId }, history) {
  const { debts = [] } = await attempt(
    manager,
    "GET",
    `/buildings/${buildingId}/payout-preview`,
  );
  return debts.find(({ id }) => id === history.id)?.overpaid ?? 0;
}

export function checkUndisputed(history): void {
  if (history.hasComplaint && !history.hasEnded)
    history.broken.push("disputed money goes nowhere");
}

export function payProvider(history, amount: number): void {
  history.toProvider += amount;
  const kept = isBankHolding(history) ? 0 : history.paid - history.granted;
  if (history.toProvider > toShare(kept))
    history.broken.push(
      `the provider is paid ${history.toProvider}, but the building holds only ${kept}`,
    );
}

export function createSteps(house) {
  const { admin, manager, olga, attempt } = house;
  const post = (who, path: string, body: object) => attempt(who, "POST", path, body);
  const move = (who, { id }, to: string, reason?: string) =>
    post(who, `/jobs/${id}/transitions`, { to, reason });
  const refund = ({ paymentId }, amount, reason: string, resend?: boolean) =>
    post(manager, `/payments/${paymentId}/refunds`, { amount, reason, resend });
  const resolve = ({ paymentId }, outcome: string) =>
    post(admin, `/ops/billing/payments/${paymentId}/resolve`, { outcome, ...WHY });

  async function cancel(who, history, percent: number) {
    const isCancelled = await (history.firm
      ? move(who, history, "cancelled", "It is off.")
      : post(who, `/bookings/${history.id}/cancel`, { reason: "It is off." }));
    if (!isCancelled) return false;
    history.open += grant(history, (history.paid * percent) / 100);
    return Object.assign(history, { hasEnded: true });
  }
  async function complain(history) {
    if (await move(history.customer, history, "disputed", "One window is dirty."))
      Object.assign(history, { hasEnded: false, hasComplaint: true });
    else history.broken.push("whoever has paid can object");
  }
  async function decideInPart(history) {
    const refundAmount = history.paid / 5;
    const decision = { to: "completed", reason: "One of five.", refundAmount };
    if (!(await post(history.judge, `/jobs/${history.id}/transitions`, decision))) return;
    history.open += grant(history, refundAmount);
    history.hasEnded = true;
  }
  async function clearDebt(history, outcome: string) {
    const amount = await findListedDebt(house, history);
    if (await post(manager, `/provider-debts/${history.id}/clear`, { outcome }))
      history.toProvider -= amount;
  }
  const complete = async (who, history) =>
    (await move(who, history, "completed", "It is done.")) &&
    Object.assign(history, { hasEnded: true });
  async function refundForCancellation(history, amount: number) {
    if (!(await refund(history, amount, "cancellation"))) return false;
    const covered = Math.min(amount, history.open - history.claimed);
    const extra = grant(history, amount - covered);
    return Object.assign(history, {
      open: history.open + extra,
      claimed: history.claimed + covered + extra,
    });
  }
  async function refundAsGoodwill(history, amount?: number) {
    const made = await refund(history, amount, "goodwill", false);
    if (made) grant(history, amount ?? made.amount);
    return made;
  }
  const decide = (history, dispute: string, button = dispute) =>
    house.press(Object.assign(history, { dispute }), button);

  return {
    cancel: (history) => cancel(history.customer ?? olga, history, history.percent),
    calledOff: (history) => cancel(history.firm ?? manager, history, 100),
    complete: async (history) =>
      (await move(history.firm, history, "delivered")) &&
      complete(history.customer, history),
    complain,
    noShow: async (history) => (await house.begin(history)) && complain(history),
    async appeal(history) {
      if (await move(history.customer, history, "disputed", "It is still dirty."))
        history.broken.push("somebody decides once");
    },
    upheld: (history) => cancel(history.judge, history, 100),
    dismissed: (history) => complete(history.judge, history),
    inPart: decideInPart,
    repaid: (history) => clearDebt(history, "repaid"),
    forgiven: (history) => clearDebt(history, "written_off"),
    goodwill: (history) => refundAsGoodwill(history, history.paid / 4),
    goodwillRest: (history) => refundAsGoodwill(history),
    byHand: (history) => refundForCancellation(history, history.paid / 2),
    byHandAll: (history) => refundForCancellation(history, history.paid),
    async dashboard(history) {
      const [amount, paidBack] = [history.paid / 4, sumPaidBack(house, history)];
      if (
        paidBack + amount > history.paid ||
        !(await house.press(history, "refund", amount))
      )
        return false;
      grant(
        history,
        Math.max(0, paidBack + amount - Math.max(paidBack, history.granted)),
      );
      reduceOpen(history, history.granted - paidBack - amount);
      return true;
    },
    retry: ({ failed: [first] }) =>
      first && post(admin, `/ops/billing/refunds/${first.id}/retry`, WHY),
    async resend(history) {
      const [{ amount, reason } = {}] = history.failed;
      if (!amount || !(await refund(history, amount, reason, true))) return;
      if (reason === "cancellation")
        history.claimed = Math.min(history.open, history.claimed + amount);
    },
    async settle(history) {
      const due = history.failed.filter(({ warning }) => !warning);
      for (const { id, amount, reason } of due) {
        await post(admin, `/ops/billing/refunds/${id}/settle`, WHY);
        history.bank += amount;
        if (reason === "cancellation") reduceOpen(history, history.open - amount);
      }
      return due.length > 0;
    },
    async keep(history) {
      const [, euros, isShare] =
        history.stuck?.match(/€([\d.]+) (?:has not been refunded|(by hand))/) ?? [];
      if (!euros || !(await resolve(history, "kept"))) return false;
      const amount = Math.round(euros * 100);
      if (isShare) payProvider(history, amount);
      else {
        history.cash += amount;
        reduceOpen(history, history.open - amount);
      }
      return true;
    },
    async payBack(history) {
      const isListed = /has not been refunded|is not booked/.test(history.stuck);
      // Billing now sends all that is open, as if a manager had asked for it.
      return (
        isListed &&
        (await resolve(history, "refunded")) &&
        Object.assign(history, { claimed: history.open })
      );
    },
    inquiry: (history) => house.press(history, "inquiry"),
    chargeback: (history) =>
      decide(
        Object.assign(history, { paidBackBefore: sumPaidBack(house, history) }),
        "open",
        "chargeback",
      ),
    lost: (history) => history.dispute === "open" && decide(history, "lost"),
    won: (history) => decide(history, "won"),
  };
}
