/** Payments: stuck ones, failed refunds, and the balance of the ledger. */
import { api, command, mayChange, toQueryString } from "../api.js";
import { drawId, drawName, isId } from "../id.js";
import { html } from "../lit-html.js";
import { money } from "../money.js";
import { drawInParts } from "../parts.js";
import { badge, drawFields, drawFilterForm, drawTime, pluralize, table } from "../ui.js";

const OPS = "/ops/billing";
const ROUTE = "/billing";
/** @type {Parameters<typeof drawFilterForm>[2]} */
const FILTERS = [
  ["buildingId", "Building's id"],
  ["from", "From (YYYY-MM-DD)"],
  ["to", "To (YYYY-MM-DD)"],
  [
    "status",
    "Payments",
    ["initiated", "requires_action", "processing", "succeeded", "failed", "cancelled"],
  ],
  ["refunds", "Refunds", ["failed", "pending", "succeeded"]],
  ["webhooks", "Webhooks", ["received", "handled", "ignored"]],
];
/** Refresh interval in milliseconds. */
const EVERY_MS = 10_000;
/** The comparison asks the provider about every payment that it shows. */
const COMPARED_EVERY_MS = 5 * 60_000;

/**
 * @typedef {(path: string, question: string, version: number, fields?: object) => () => void} Ask asks for a reason,
 * then sends the request
 */

/** @param {any} state */
const drawState = ({ payments, stuck, failedRefunds, webhooks, imbalance }) =>
  drawFields([
    [
      "The books",
      imbalance.length === 0
        ? badge("balance")
        : html`${badge("differ")} by
            ${imbalance.map((/** @type {any} */ one) => money(one.amount, one.currency)).join(", ")}: tell the developers.`,
    ],
    ["Stuck", pluralize(stuck, "payment")],
    ["Failed refunds", pluralize(failedRefunds, "refund")],
    ["Payments today", countsOf(payments)],
    ["Webhooks today", countsOf(webhooks)],
  ]);

/** @param {{ status: string, count: number }[]} counts */
const countsOf = (counts) =>
  counts.length === 0
    ? "none"
    : counts
        .map(({ status, count: number }) => `${number} ${status.replaceAll("_", " ")}`)
        .join(", ");

/** The request that caused it, with everything that followed. @param {any} subject */
const storyOf = ({ type, id }) => html`<a href="#/sagas/${id}">${type}</a>`;

/**
 * A column with actions, which observers do not see. @template T @param {(row: T) => import("../ui.js").Content} draw
 * @returns {[string, (row: T) => import("../ui.js").Content][]}
 */
const steps = (draw) => (mayChange() ? [["Do", draw]] : []);

/** @param {Ask} ask */
const drawStuck =
  (ask) =>
  /** @param {any} page */
  ({ items }) =>
    table(
      items,
      [
        ["For", (/** @type {any} */ one) => storyOf(one.payment.subject)],
        ["Amount", ({ payment }) => money(payment.amount, payment.currency), "number"],
        ["Status", ({ payment }) => badge(payment.status)],
        ["Since", ({ payment }) => drawTime(payment.updatedAt)],
        ["Why", (one) => one.reason],
        ["Next look", (one) => drawTime(one.nextLookAt)],
        ...steps((/** @type {any} */ { payment: { id, version, status } }) =>
          status === "succeeded"
            ? html`<span class="verbs">
            <button @click=${ask(`payments/${id}/resolve`, "Reason for paying it back:", version, { outcome: "refunded" })}>Pay back</button>
            <button @click=${ask(`payments/${id}/resolve`, "Why is no refund needed?", version, { outcome: "kept" })}>Keep the money</button>
          </span>`
            : html`<span class="verbs">
            <button @click=${ask(`payments/${id}/look`, "Reason for asking the provider now:", version)}>Ask the provider</button>
            <button @click=${ask(`payments/${id}/cancel`, "Reason for cancelling it:", version)}>Give up</button>
          </span>`,
        ),
      ],
      "No payment is stuck.",
    );

/** @param {Ask} ask @param {string | undefined} status */
const drawRefunds =
  (ask, status) =>
  /** @param {any} page */
  ({ items }) =>
    table(
      items,
      [
        ["Refund", (/** @type {any} */ refund) => drawId(refund.id)],
        ["Amount", (refund) => money(refund.amount, refund.currency), "number"],
        ["Since", (refund) => drawTime(refund.updatedAt)],
        ["Why not", (refund) => refund.failure],
        ...steps((/** @type {any} */ { id, version, status: own }) =>
          own !== "failed"
            ? ""
            : html`<span class="verbs">
            <button @click=${ask(`refunds/${id}/retry`, "Reason for sending it again:", version)}>Send again</button>
            <button @click=${ask(`refunds/${id}/settle`, "How was it refunded instead?", version)}>Paid otherwise</button>
          </span>`,
        ),
      ],
      status === "failed" ? "No refund has failed." : "There is no such refund.",
    );

/** @param {any} compared */
const drawDifferences = ({ checked, items }) =>
  table(
    items.flatMap((/** @type {any} */ one) =>
      one.differences.map((/** @type {any} */ difference) => ({ ...one, ...difference })),
    ),
    [
      ["Payment", (/** @type {any} */ one) => drawId(one.paymentId)],
      ["Field", (one) => one.field],
      ["Here", (one) => one.ours],
      ["At the provider", (one) => one.theirs],
    ],
    `The last ${pluralize(checked, "payment")} match the provider's data.`,
  );

/** `revenue:0198…` belongs to a building. @param {any} line */
const accountOf = ({ account }) => {
  const [name, of = ""] = account.split(":");
  return isId(of) ? html`${name} of ${drawName(of)}` : account;
};

/** @param {any} balance */
const drawBalance = ({ lines }) =>
  table(
    lines,
    [
      ["Account", accountOf],
      ["Debits minus credits", (line) => money(line.balance, line.currency), "number"],
    ],
    "The ledger is empty.",
  );

/** @param {any} page */
const drawWebhooks = ({ items }) =>
  table(
    items,
    [
      ["Received", (/** @type {any} */ webhook) => drawTime(webhook.receivedAt)],
      ["From", (webhook) => webhook.provider],
      ["Type", (webhook) => webhook.type],
      ["Became", (webhook) => badge(webhook.status)],
      ["Payment", ({ paymentId: id }) => drawId(id, `#/find/${id}`)],
    ],
    "No webhooks have arrived.",
  );

/** @param {import("../shell.js").Visit} visit */
export function billing(visit) {
  const { reload, fail } = visit;
  /** @type {Ask} */
  const ask = (path, question, version, fields) => () => {
    const reason = prompt(question);
    if (reason)
      command(
        `${OPS}/${path}`,
        { ...fields, reason },
        { "if-match": `"${version}"` },
      ).then(reload, fail);
  };
  // The form leaves out "any", so only the page without filters begins with the failed refunds.
  /** @type {Record<string, string>} */
  const query =
    Object.keys(visit.query).length === 0 ? { refunds: "failed" } : visit.query;
  const { buildingId, from, to, status, refunds, webhooks } = query;
  const load =
    (
      /** @type {string} */ path,
      /** @type {Record<string, string | undefined>} */ fields,
    ) =>
    () =>
      api("GET", `${OPS}/${path}${toQueryString(fields)}`);
  const chosen = { buildingId, from, to };
  const parts = [
    {
      title: "Overview",
      load: load("state", {}),
      draw: drawState,
      everyMs: EVERY_MS,
    },
    {
      title: "Stuck payments",
      load: load("stuck-payments", { ...chosen, status }),
      draw: drawStuck(ask),
      everyMs: EVERY_MS,
    },
    {
      title: refunds === "failed" ? "Failed refunds" : "Refunds",
      load: load("refunds", { ...chosen, status: refunds }),
      draw: drawRefunds(ask, refunds),
      everyMs: EVERY_MS,
    },
    {
      title: "Comparison with the provider",
      load: load("reconciliation", { ...chosen, status }),
      draw: drawDifferences,
      everyMs: COMPARED_EVERY_MS,
    },
    {
      title: "Trial balance",
      load: load("trial-balance", { buildingId, date: to }),
      draw: drawBalance,
      everyMs: EVERY_MS,
    },
    {
      title: "Webhooks",
      load: load("webhooks", { from, to, status: webhooks }),
      draw: drawWebhooks,
      everyMs: EVERY_MS,
    },
  ];
  return drawInParts(
    visit,
    `${ROUTE}${toQueryString(visit.query)}`,
    parts,
    (sections) =>
      html`<h1>Money</h1> ${drawFilterForm(ROUTE, query, FILTERS)} ${sections}`,
  );
}
