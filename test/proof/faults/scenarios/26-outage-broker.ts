/** RabbitMQ is down for a minute. Every write must still be accepted, and its event waits in the outbox. */
import { runOutage } from "../lib/outage.ts";
import { scenario } from "../lib/scenario.ts";

export default scenario({
  row: 26,
  name: "outage-broker",
  fault: "RabbitMQ is down for 60 s, at 50 requests a second.",
  deadlineMs: 300_000,
  run: (lab) => {
    const { rabbit } = lab.servers;
    return runOutage(lab, {
      begin: () => rabbit.kill(),
      end: () => rabbit.start(),
      allowed: [201],
    });
  },
});
