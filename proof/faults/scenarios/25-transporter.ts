/** Faults of Moleculer's transporter: a channel closes on an open connection, a node is killed, the broker restarts. */
import { setTimeout as delay } from "node:timers/promises";
import { waitFor } from "../../world/waits.ts";
import type { FaultNode } from "../lib/fault-node.ts";
import type { Lab } from "../lib/lab.ts";
import { onlyStatuses, retryAfterOn503, statusText } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const LIMIT_S = 15;
/** REQUEST_TIMEOUT_MS, and a second to answer. */
const LONGEST_ANSWER_S = 11;

export default scenario({
  row: 25,
  name: "transporter",
  fault:
    "The connection for calls between nodes fails: its channel is closed, a node is killed, and RabbitMQ is restarted. Every request needs that connection.",
  deadlineMs: 240_000,
  async run(lab) {
    const front = await lab.start("front", { services: ["gateway"], restart: true });
    const back = await Promise.all(
      ["one", "two"].map((name) =>
        lab.start(name, { services: ["probe", "relay", "alpha", "beta"], restart: true }),
      ),
    );
    const load = lab.load(20, () => lab.rest.write(front.url));
    await delay(2_000);
    const closed = await channelClosed(lab, front, back);
    const killed = await nodeKilled(lab, front, back[1] as FaultNode);
    const restarted = await brokerRestarted(lab, front);
    await load.stop();
    const answered = lab.rest.answers.filter(({ status }) => status !== 0);
    onlyStatuses(answered, [201, 503]);
    retryAfterOn503(answered);
    const longest = Math.max(...lab.rest.answers.map(({ ms }) => ms));
    lab.promise("longest answer", longest / 1_000, "s", { atMost: LONGEST_ANSWER_S });
    lab.promise("dead channel was replaced or ended its process", closed / 1_000, "s", {
      atMost: LIMIT_S,
    });
    lab.promise("healed after a node was killed", killed / 1_000, "s", {
      atMost: LIMIT_S,
    });
    lab.promise("healed after the broker was back", restarted / 1_000, "s", {
      atMost: LIMIT_S,
    });
    return {
      happened: statusText(lab.rest.answers),
      healedMs: Math.max(closed, killed, restarted),
    };
  },
});

/** Deletes the heartbeat exchange. The resulting 404 closes the channel but not the connection. */
async function channelClosed(
  lab: Lab,
  front: FaultNode,
  back: readonly FaultNode[],
): Promise<number> {
  await lab.management(
    "DELETE",
    `/api/exchanges/${lab.vhost}/MOL-${lab.prefix}.HEARTBEAT`,
  );
  const times = await Promise.all([front, ...back].map(timeWithoutChannel));
  if (times.every((ms) => ms === 0)) throw new Error("No channel was closed.");
  await waitFor(() => works(lab, front), {
    deadlineMs: 60_000,
    message: "writes again",
    everyMs: 200,
  });
  await Promise.all(lab.nodes.map((node) => node.ready.catch(() => {})));
  return Math.max(...times);
}

/**
 * Usually the watchdog ends the process. If a delivery arrives on the closed channel, amqplib closes the connection instead,
 * and the transporter reconnects.
 * @returns milliseconds; 0 if another node declared the exchange again before this one used it
 */
async function timeWithoutChannel(node: FaultNode): Promise<number> {
  const last = (what: string): number => node.log.lastIndexOf(`AMQP channel is ${what}`);
  const closing = { deadlineMs: 10_000, message: "the closed channel" };
  if (!(await waitFor(() => last("closed") >= 0, closing).catch(() => false))) return 0;
  const since = performance.now();
  await waitFor(() => node.exits.length > 0 || last("created") > last("closed"), {
    message: `a new channel or the end of ${node.name}`,
  });
  return performance.now() - since;
}

async function nodeKilled(
  lab: Lab,
  front: FaultNode,
  victim: FaultNode,
): Promise<number> {
  await waitFor(() => works(lab, front), {
    deadlineMs: 60_000,
    message: "writes through both",
    everyMs: 200,
  });
  const { at } = await victim.kill();
  await waitFor(() => works(lab, front), {
    deadlineMs: 60_000,
    message: "writes again",
    everyMs: 200,
  });
  return performance.now() - at;
}

async function brokerRestarted(lab: Lab, front: FaultNode): Promise<number> {
  await lab.servers.rabbit.kill();
  await delay(2_000);
  await lab.servers.rabbit.start();
  const since = performance.now();
  await waitFor(() => works(lab, front), {
    deadlineMs: 60_000,
    message: "writes again",
    everyMs: 200,
  });
  return performance.now() - since;
}

/** Requires ten successful writes in a row, so that every node is covered. */
async function works(lab: Lab, front: FaultNode): Promise<boolean> {
  for (let n = 0; n < 10; n++) {
    const { status } = await lab.rest.write(front.url);
    if (status !== 201) return false;
  }
  return true;
}
