/** The product's version from package.json. Nodes report it to each other, and backups record it. */
import { readFileSync } from "node:fs";
import type { ServiceBroker } from "moleculer";

export const VERSION: string = JSON.parse(
  readFileSync(new URL("../../../package.json", import.meta.url), "utf8"),
).version;

/** Returns whether a node of another release is in the cluster, as during a rolling upgrade. */
export const isOtherReleaseRunning = ({ registry }: ServiceBroker): boolean =>
  registry
    .getNodeList({ onlyAvailable: true })
    .some(({ metadata }) => (metadata?.version ?? VERSION) !== VERSION);
