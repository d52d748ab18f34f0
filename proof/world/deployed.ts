/** The memory settings in `docker-compose.yml` for nodes whose memory could grow with a backlog. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

const compose = readFileSync(
  fileURLToPath(new URL("../../docker-compose.yml", import.meta.url)),
  "utf8",
);

/** A node's NODE_OPTIONS and MALLOC_* settings. @throws Error if it has none */
export function memoryOf(node: "relay" | "reactions"): Record<string, string> {
  const [, block = ""] =
    new RegExp(`^  ${node}:\\n((?:    .*\\n)*)`, "m").exec(compose) ?? [];
  const found = [...block.matchAll(/^ {6}(NODE_OPTIONS|MALLOC_\w+): (.+)$/gm)].map(
    ([, name, value]) => [name, value],
  );
  if (found.length === 0)
    throw new Error(`docker-compose.yml does not bound the memory of ${node}.`);
  return Object.fromEntries(found);
}
