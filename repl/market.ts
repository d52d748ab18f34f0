/** `market`: a summary of quotes and jobs. */

import { asked, facts } from "#backbone/repl";
import type { marketplace } from "../services/marketplace/contract.ts";
import { replCommand } from "./command.ts";

type State = NonNullable<
  (typeof marketplace)["actions"]["marketplaceState"]["types"]
>["result"];

const HOUR_S = 3_600;
const lasting = (seconds: number | null): string => {
  if (seconds === null) return "there was none";
  return seconds < HOUR_S
    ? `${Math.ceil(seconds / 60)} min`
    : `${Math.round(seconds / HOUR_S)} h`;
};

const shown = ({ quotes, jobs, stuckJobs, firstOfferSeconds }: State): string =>
  facts([
    ...quotes.map(({ status, count }): [string, unknown] => [`quotes ${status}`, count]),
    ...jobs.map(({ status, count }): [string, unknown] => [`jobs ${status}`, count]),
    ["jobs stuck", stuckJobs === 0 ? 0 : `${stuckJobs}: see \`saga\``],
    ["time to the first offer", lasting(firstOfferSeconds)],
  ]);

export const market = replCommand({
  command: "market",
  description:
    "A summary of the marketplace: quotes and jobs by status, time to the first offer, and stuck jobs.",
  example: "market --json",
  run: (ask) => asked(ask("marketplace.marketplaceState"), shown),
});
