/**
 * The page that lists and removes stale bindings: RabbitMQ bindings of event types that a service handled only in an
 * earlier release.
 */
import { api, command } from "../client.js";
import { html, nothing } from "../lit-html.js";
import { pluralize, table } from "../ui.js";

/** @param {import("../shell.js").Visit} visit */
export async function bindingsPage({ reload, fail }) {
  /** @type {{ items: { queue: string, pattern: string }[] }} */
  const { items } = await api("GET", "/stale-bindings");
  const title = `Remove ${pluralize(items.length, "binding")}`;
  const remove = () => {
    if (confirm(`${title}? A release that returns will have missed these events.`))
      command("/stale-bindings/remove", {}).then(reload, fail);
  };
  return html`<h1>Stale bindings</h1>
    <p class="hint">These queues still receive events that no running release handles. Remove the bindings once the earlier release will not return.</p>
    ${table(
      items,
      [
        ["Queue", (binding) => binding.queue],
        ["Events", (binding) => binding.pattern],
      ],
      "There are none.",
    )}
    ${items.length > 0 ? html`<p><button @click=${remove}>${title}</button></p>` : nothing}`;
}
