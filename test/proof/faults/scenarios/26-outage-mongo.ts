/** MongoDB is down for a minute. Writes must get 503 with a Retry-After header during that time. */
import { runOutage } from "../lib/outage.ts";
import { scenario } from "../lib/scenario.ts";

export default scenario({
  row: 26,
  name: "outage-mongo",
  fault: "MongoDB is down for 60 s, at 50 requests a second.",
  deadlineMs: 300_000,
  run: (lab) => {
    const { mongo } = lab.servers;
    return runOutage(lab, {
      begin: () => mongo.kill(),
      end: () => mongo.start(),
      allowed: [503],
    });
  },
});
