/** The console's page that lists the e-mails, text messages, push messages and webhooks that have failed permanently. */
import { api, command, mayChange, toQueryString } from "../api.js";
import { drawId } from "../id.js";
import { html } from "../lit-html.js";
import {
  drawFilterForm,
  drawNextPageLink,
  drawTime,
  drawUnavailable,
  table,
} from "../ui.js";

const ROUTE = "/failed-deliveries";

/** @param {import("../shell.js").Visit} visit */
export async function failedDeliveries({ query, reload, fail }) {
  const { items, nextCursor, unavailable } = await api(
    "GET",
    `/ops${ROUTE}${toQueryString(query)}`,
  );
  /** @param {{ channel: string, id: string }} delivery */
  const retry =
    ({ channel, id }) =>
    () =>
      command(`/ops${ROUTE}/${channel}/${id}/retry`, {}).then(reload, fail);
  /** @type {[string, (delivery: any) => import("../ui.js").Content][]} */
  const columns = [
    ["Failed", (delivery) => drawTime(delivery.failedAt)],
    ["Channel", (delivery) => delivery.channel],
    ["What", (delivery) => delivery.what],
    ["To", ({ recipientId }) => (recipientId ? drawId(recipientId) : "no account")],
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
    ${drawFilterForm(ROUTE, query, [["channel", "Channel", ["email", "sms", "push", "webhook"]]])}
    ${table(items, columns, "No delivery has failed for good.")}
    ${drawNextPageLink(ROUTE, query, nextCursor)} ${drawUnavailable(unavailable)}`;
}
