/**
 * Reads the memory settings from the Dockerfile and `docker-compose.yml`, so that tests run nodes with the same limits
 * as a real deployment.
 */
import { readFileSync } from "node:fs";

const readRepoFile = (file: string): string =>
  readFileSync(new URL(`../../${file}`, import.meta.url), "utf8");

const composeFile = readRepoFile("docker-compose.yml");

const dockerfile = readRepoFile("Dockerfile");

/** The Node.js options in the `CMD` line of the Dockerfile. */
export const IMAGE_FLAGS: readonly string[] =
  /^CMD .*/m.exec(dockerfile)?.[0].match(/--[^"]+/g) ?? [];

/**
 * The environment variables with which the Docker image limits memory. Every node process in the tests and fault runs
 * gets them, unless it sets its own values.
 */
export const IMAGE_ENV: Readonly<Record<string, string>> = Object.fromEntries(
  [...dockerfile.matchAll(/ (NODE_OPTIONS|MALLOC_\w+)=(\S+)/g)].map((match) =>
    match.slice(1),
  ),
);

/**
 * Returns the `NODE_OPTIONS` and `MALLOC_*` variables that `docker-compose.yml` sets for the node.
 * @throws Error if the file sets none of them
 */
export function readMemorySettings(node: "relay" | "reactions"): Record<string, string> {
  const [, block = ""] =
    new RegExp(`^  ${node}:\\n((?:    .*\\n)*)`, "m").exec(composeFile) ?? [];
  const settings = [...block.matchAll(/^ {6}(NODE_OPTIONS|MALLOC_\w+): (.+)$/gm)].map(
    ([, name, value]) => [name, value],
  );
  if (settings.length === 0)
    throw new Error(`docker-compose.yml does not bound the memory of ${node}.`);
  return Object.fromEntries(settings);
}
