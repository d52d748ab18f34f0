/** The REPL command `market`, which shows a summary of the marketplace's quotes and jobs. */

import { formatFields, toOutput } from "#backbone/repl";
import type { marketplace } from "../../services/marketplace/contract.ts";
import { replCommand } from "./command.ts";

type MarketplaceState = NonNullable<
  (typeof marketplace)["actions"]["marketplaceState"]["types"]
>["result"];

const SECONDS_PER_HOUR = 3_600;
const formatDuration = (seconds: number | null): string => {
  if (seconds === null) return "there was none";
  return seconds < SECONDS_PER_HOUR
    ? `${Math.ceil(seconds / 60)} min`
    : `${Math.round(seconds / SECONDS_PER_HOUR)} h`;
};

const formatState = ({
  quotes,
  jobs,
  stuckJobs,
  firstOfferSeconds,
}: MarketplaceState): string =>
  formatFields([
    ...quotes.map(({ status, count }): [string, unknown] => [`quotes ${status}`, count]),
    ...jobs.map(({ status, count }): [string, unknown] => [`jobs ${status}`, count]),
    ["jobs stuck", stuckJobs === 0 ? 0 : `${stuckJobs}: see \`saga\``],
    ["time to the first offer", formatDuration(firstOfferSeconds)],
  ]);

export const market = replCommand({
  command: "market",
  description:
    "A summary of the marketplace: quotes and jobs by status, time to the first offer, and stuck jobs.",
  example: "market --json",
  run: (ask) => toOutput(ask("marketplace.marketplaceState"), formatState),
});
