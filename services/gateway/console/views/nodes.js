/** The console's page that lists the cluster's nodes, with their versions, load and services. */
import { api } from "../api.js";
import { html } from "../lit-html.js";
import { badge, drawTimeSince, table } from "../ui.js";

const MIB = 1024 * 1024;

export async function nodes() {
  const { items } = await api("GET", "/ops/nodes");
  const versions = new Set(
    items.flatMap((/** @type {any} */ node) => node.version ?? []),
  );
  return html`<h1>Nodes</h1>
    ${versions.size > 1 ? html`<p class="notice">Several versions are running: ${[...versions].join(", ")}.</p>` : ""}
    ${table(items, [
      ["Node", (/** @type {any} */ node) => node.id, "name"],
      ["State", (node) => badge(node.state)],
      ["Version", (node) => node.version ?? "–"],
      ["Running for", (node) => drawTimeSince(node.startedAt)],
      [
        "Memory",
        (node) =>
          node.memoryBytes === null ? "–" : `${Math.round(node.memoryBytes / MIB)} MiB`,
        "number",
      ],
      [
        "Processor",
        (node) => (node.cpuPercent === null ? "–" : `${node.cpuPercent} %`),
        "number",
      ],
      ["Services", (node) => node.services.join(", ") || "none: a REPL (npm run repl)"],
      ["Host", (node) => node.hostname, "name"],
      ["Node.js", (node) => node.runtime],
    ])}
    <p class="hint">Nodes that have left the cluster remain in the list for a few minutes. The processor load is that of the machine
    in the last minute.</p>`;
}
