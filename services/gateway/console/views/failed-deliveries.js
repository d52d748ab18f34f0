/** E-mails, text messages, pushes and webhooks that have failed for good. */
import { api, command, mayChange, queryOf } from "../api.js";
import { idOf } from "../id.js";
import { html } from "../lit-html.js";
import { filter, gaps, older, table, when } from "../ui.js";

const ROUTE = "/failed-deliveries";

/** @param {import("../shell.js").Visit} visit */
export async function failedDeliveries({ query, reload, fail }) {
  const { items, nextCursor, unavailable } = await api(
    "GET",
    `/ops${ROUTE}${queryOf(query)}`,
  );
  /** @param {{ channel: string, id: string }} delivery */
  const retry =
    ({ channel, id }) =>
    () =>
      command(`/ops${ROUTE}/${channel}/${id}/retry`, {}).then(reload, fail);
  /** @type {[string, (delivery: any) => import("../ui.js").Content][]} */
  const columns = [
    ["Failed", (delivery) => when(delivery.failedAt)],
    ["Channel", (delivery) => delivery.channel],
    ["What", (delivery) => delivery.what],
    ["To", ({ recipientId }) => (recipientId ? idOf(recipientId) : "no account")],
    ["Cause", (delivery) => delivery.cause],
  ];
  if (mayChange())
    columns.push([
      "Action",
      (delivery) => html`<button @click=${retry(delivery)}>Retry</button>`,
    ]);
  return html`<h1>Failed deliveries</h1>
    <p class="hint">
      Messages of the last 14 days that were refused, or failed for a whole day. Fix the cause, then retry.
    </p>
    ${filter(ROUTE, query, [["channel", "Channel", ["email", "sms", "push", "webhook"]]])}
    ${table(items, columns, "No delivery has failed for good.")}
    ${older(ROUTE, query, nextCursor)} ${gaps(unavailable)}`;
}
