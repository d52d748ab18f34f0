/**
 * Invents histories of one paid booking or job, such as "job/50/good: cancel@late keep@late". The head names the kind,
 * the percentage that a cancellation refunds, and the card, whose refunds fail if it is "closed". With "/stripe", the
 * provider is paid by transfer. A step with "@late" happens while billing's consumer is paused, and one with "@wait"
 * while the job `send-refund` is paused. The kind "account" is a job that the building pays by bank transfer.
 */
import * as fc from "fast-check";

const PHASES = {
  cancel: "cancelled",
  calledOff: "cancelled",
  upheld: "cancelled",
  complete: "completed",
  dismissed: "judged",
  inPart: "judged",
  noShow: "complaint",
  complain: "complaint",
};
const DISPUTES = { inquiry: "inquiry", chargeback: "open", lost: "lost", won: "won" };

function weighWork({ phase, isJob, mode }) {
  return {
    cancel: 5 * (phase === "booked"),
    calledOff: 1 * (phase === "booked"),
    complete: 3 * (isJob && phase === "booked"),
    noShow: 2 * (isJob && phase === "booked"),
    complain: 3 * (phase === "completed"),
    appeal: 1.5 * (phase === "judged"),
    upheld: 3 * (phase === "complaint"),
    dismissed: 3 * (phase === "complaint"),
    inPart: 4 * (phase === "complaint"),
    payout: 2.5 * (isJob && mode !== "late" && !/booked|decided/.test(phase)),
    repaid: 1 * (phase !== "booked" && isJob && mode !== "late"),
    forgiven: 0.5 * (phase !== "booked" && isJob && mode !== "late"),
    keep: 4 * (mode === "late" && phase !== "booked"),
    payBack: 1.5 * (mode === "late" && phase === "cancelled"),
  };
}

const weighBill = ({ phase, mode }) => ({
  keep: 0,
  payBack: 0,
  payout: 0,
  transfer: 5 * (phase !== "booked" && mode !== "late"),
  statement: 2 * (phase !== "booked"),
});

function weighMoney({ phase, mode, dispute, card, hasRefund }) {
  const isFree = dispute !== "open" && dispute !== "lost";
  const hasFailed = card === "closed" && hasRefund;
  const isHeard = mode !== "late";
  return {
    goodwill: 2 * isFree,
    goodwillRest: 0.4 * isFree,
    dashboard: 1 * (isFree && card === "good"),
    byHand: (phase === "cancelled" ? 2.5 : 0.5) * isFree,
    byHandAll: 0.6 * (isFree && phase === "cancelled"),
    retry: 1.5 * hasFailed,
    resend: 1.5 * hasFailed,
    settle: 2 * hasFailed,
    inquiry: 0.3 * (isHeard && dispute === "none"),
    chargeback: 2 * (isHeard && /none|inquiry/.test(dispute)),
    lost: 4 * (isHeard && dispute === "open"),
    won: (dispute === "open" ? 2 : 0.5) * (isHeard && !isFree),
  };
}

export async function inventHistories(seed: number, count: number): Promise<string[]> {
  const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 40 * count });
  const random = () => numbers.pop() / 2 ** 31;
  function pick(weights) {
    let left = random() * Object.values(weights).reduce((sum, weight) => sum + weight);
    return Object.keys(weights).find((key) => {
      left -= weights[key];
      return left < 0;
    });
  }
  function takeStep(state): string[] {
    if (random() < (state.mode ? 0.35 : 0.25))
      state.mode = state.mode ? "" : pick({ late: 1, wait: 1 });
    const name = pick({
      ...weighWork(state),
      ...(state.kind === "account" ? weighBill : weighMoney)(state),
      nothing: 0.01,
    });
    const isDecided = name === "payout" && state.phase === "completed";
    state.phase = isDecided ? "decided" : (PHASES[name] ?? state.phase);
    state.dispute = DISPUTES[name] ?? state.dispute;
    state.hasRefund ||= /cancel|calledOff|upheld|inPart|goodwill|byHand/.test(name);
    return name === "nothing" ? [] : [name + (state.mode && `@${state.mode}`)];
  }
  return Array.from({ length: count }, () => {
    const [kind, card] = [
      pick({ booking: 2, job: 4, account: 2 }),
      pick({ good: 3, closed: 2 }),
    ];
    const state = {
      kind,
      isJob: kind !== "booking",
      card,
      phase: "booked",
      dispute: "none",
      mode: "",
      hasRefund: false,
    };
    const way = kind === "job" && random() < 0.25 ? "/stripe" : "";
    const steps = Array.from({ length: 2 + Math.floor(random() * 6) }, () =>
      takeStep(state),
    ).flat();
    if (state.dispute === "open") steps.push(pick({ lost: 2, won: 1 }));
    if (state.dispute === "inquiry") steps.push("won");
    return `${kind}/${pick({ 100: 1, 50: 3, 0: 1 })}/${card}${way}: ${steps.join(" ")}`;
  });
}
