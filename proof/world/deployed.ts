/** The memory settings in `docker-compose.yml` and the image for nodes whose memory could grow with a backlog. */
import { readFileSync } from "node:fs";

const read = (file: string): string =>
  readFileSync(new URL(`../../${file}`, import.meta.url), "utf8");

const compose = read("docker-compose.yml");

const dockerfile = read("Dockerfile");

/** The options for Node.js in the image's command. */
export const IMAGE_FLAGS: readonly string[] =
  /^CMD .*/m.exec(dockerfile)?.[0].match(/--[^"]+/g) ?? [];

/** The image's limits on memory. Every node of the fault runs and the tests gets them, unless it has its own. */
export const IMAGE_ENV: Readonly<Record<string, string>> = Object.fromEntries(
  [...dockerfile.matchAll(/ (NODE_OPTIONS|MALLOC_\w+)=(\S+)/g)].map((one) =>
    one.slice(1),
  ),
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
