/** The console's page that lists the messages that were stored instead of sent, because their channel has no provider. */
import { api, toQueryString } from "../api.js";
import { html } from "../lit-html.js";
import { drawFilterForm, drawNextPageLink, drawTime, maskAddress, table } from "../ui.js";

const ROUTE = "/deliveries";

/** @param {{ query: Record<string, string> }} visit */
export async function deliveries({ query }) {
  const { items, nextCursor } = await api(
    "GET",
    `/ops/deliveries${toQueryString(query)}`,
  );
  return html`<h1>Stored messages</h1>
    <p class="hint">Channels without a provider store their messages here instead of sending them.</p>
    ${drawFilterForm(ROUTE, query, [
      ["channel", "Channel"],
      ["to", "To"],
    ])}
    ${table(items, [
      ["At", (/** @type {any} */ delivery) => drawTime(delivery.at)],
      ["Channel", (delivery) => delivery.channel],
      ["To", (delivery) => maskAddress(delivery.to)],
      [
        "Subject",
        (delivery) =>
          html`<details><summary>${delivery.subject}</summary><pre>${delivery.text}</pre></details>`,
      ],
    ])}
    ${drawNextPageLink(ROUTE, query, nextCursor)}`;
}
