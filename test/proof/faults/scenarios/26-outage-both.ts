/** MongoDB and RabbitMQ are both down for a minute. Writes must get 503 during that time. */
import { runOutage } from "../lib/outage.ts";
import { scenario } from "../lib/scenario.ts";

export default scenario({
  row: 26,
  name: "outage-both",
  fault: "MongoDB and RabbitMQ are down for 60 s, at 50 requests a second.",
  deadlineMs: 300_000,
  run: (lab) => {
    const { mongo, rabbit } = lab.servers;
    const onBothServers = async (
      work: (server: { kill(): Promise<void>; start(): Promise<void> }) => Promise<void>,
    ) => void (await Promise.all([mongo, rabbit].map(work)));
    return runOutage(lab, {
      begin: () => onBothServers((server) => server.kill()),
      end: () => onBothServers((server) => server.start()),
      allowed: [503],
    });
  },
});
