/** A rolling upgrade under load. The new release publishes an event version that old nodes don't know. */
import { request } from "node:http";
import { setTimeout as delay } from "node:timers/promises";
import type { ServiceBroker } from "moleculer";
import type { FaultNode } from "../lib/fault-node.ts";
import { type Lab, TEST_NODE_SERVICES } from "../lib/lab.ts";
import { formatStatusCounts, readDeadLetterCodes } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { PROBE_EVENT } from "../probe/contracts.ts";

const NODE_NAMES = ["a", "b", "c"];
const WRITES_PER_SECOND = 50;
const HEALTH_CHECK_INTERVAL_MS = 250;
const HEALTH_CHECK_TIMEOUT_MS = 2_000;
/**
 * A stopping node reports "not ready" for this long before it stops serving, which is longer than the load balancer
 * needs to notice.
 */
const DRAIN_ENV = {
  DRAIN_NOTICE_MS: String(HEALTH_CHECK_TIMEOUT_MS + 4 * HEALTH_CHECK_INTERVAL_MS),
};
const OPERATOR = {
  userId: "ann",
  sessionId: "s",
  roles: [{ role: "admin", buildingId: null }],
  memberships: [],
};

export default scenario({
  row: 24,
  name: "rolling-restart",
  fault:
    "Three nodes are restarted in turn at 50 requests a second, while an old and a new version of an event are in use.",
  alone: "it would overload the nodes, whose health checks then go unanswered",
  // The timeout is long, because slow node starts leave more dead letters to replay.
  deadlineMs: 300_000,
  async run(lab) {
    const oldNodes = await Promise.all(
      NODE_NAMES.map((name) =>
        lab.start(name, { services: TEST_NODE_SERVICES, env: DRAIN_ENV }),
      ),
    );
    const balancer = new Balancer(oldNodes);
    const responses: HttpResult[] = [];
    const load = lab.startLoad(
      WRITES_PER_SECOND,
      async () => void responses.push(await write(lab, balancer)),
    );
    await delay(3_000);
    const uncleanExits: string[] = [];
    for (const [index, node] of oldNodes.entries()) {
      const { code, signal } = await node.stop();
      if (code !== 0) uncleanExits.push(`${node.name} ended with ${signal ?? code}`);
      const name = `${NODE_NAMES[index]}2`;
      balancer.replace(
        node,
        await lab.start(name, {
          services: TEST_NODE_SERVICES,
          env: { ...DRAIN_ENV, PROBE_RELEASE: "2" },
        }),
      );
      await delay(1_500);
    }
    await delay(1_000);
    await load.stop();
    balancer.stop();
    const failedResponses = responses.filter(({ status }) => status !== 201);
    lab.expectWithin("answers other than 201", failedResponses.length, "requests", {
      atMost: 0,
    });
    lab.expectWithin("exits other than 0", uncleanExits.length, "", { atMost: 0 });
    const replayedCount = await replayUnknownVersions(lab);
    const problems = new Set([
      ...uncleanExits,
      ...failedResponses.map(({ body }) => body),
    ]);
    return {
      happened: `${[...problems].map((problem) => `${problem}; `).join("")}${formatStatusCounts(responses)}; ${replayedCount} events of the new version that reached an old consumer were kept as dead letters, and handled by replay`,
      healedMs: null,
    };
  },
});

/**
 * A round-robin load balancer with readiness checks. A check that times out leaves the node's state unchanged, because
 * all checks may time out while the machine is busy starting another node.
 */
class Balancer {
  #nodes: FaultNode[];
  readonly #readyNodes = new Set<FaultNode>();
  readonly #timer = setInterval(() => this.#checkHealth(), HEALTH_CHECK_INTERVAL_MS);
  #turn = 0;

  constructor(nodes: readonly FaultNode[]) {
    this.#nodes = [...nodes];
    for (const node of nodes) this.#readyNodes.add(node);
  }

  replace(oldNode: FaultNode, newNode: FaultNode): void {
    this.#nodes = this.#nodes.map((node) => (node === oldNode ? newNode : node));
    this.#readyNodes.delete(oldNode);
  }
  stop(): void {
    clearInterval(this.#timer);
  }

  /** Returns the ready nodes in the order in which the next request should try them. */
  next(): FaultNode[] {
    const readyNodes = this.#nodes.filter((node) => this.#readyNodes.has(node));
    const start = this.#turn++ % Math.max(1, readyNodes.length);
    return [...readyNodes.slice(start), ...readyNodes.slice(0, start)];
  }

  #checkHealth(): void {
    for (const node of this.#nodes)
      void fetch(`${node.url}/health/ready`, {
        signal: AbortSignal.timeout(HEALTH_CHECK_TIMEOUT_MS),
      })
        .then(({ status }) => status === 200)
        .catch(({ name }: Error) => name === "TimeoutError" && this.#readyNodes.has(node))
        .then(
          (isReady) =>
            void (isReady ? this.#readyNodes.add(node) : this.#readyNodes.delete(node)),
        );
  }
}

/** The result of a request. If the response is missing or incomplete, `status` is 0 and `body` has the reason. */
interface HttpResult {
  status: number;
  body: string;
}

async function write(lab: Lab, balancer: Balancer): Promise<HttpResult> {
  const n = lab.writeLog.nextNumber();
  for (const node of balancer.next()) {
    const { status, body } = await post(
      `${node.url}/api/v1/probes`,
      JSON.stringify({ n }),
    );
    if (status === "refused") continue;
    const accepted = status === 201 && {
      eventId: (JSON.parse(body) as { id: string }).id,
    };
    lab.writeLog.record({
      owner: "probe",
      eventType: PROBE_EVENT,
      n,
      state: accepted ? "accepted" : "uncertain",
      ...accepted,
    });
    return { status, body };
  }
  lab.writeLog.record({ owner: "probe", eventType: PROBE_EVENT, n, state: "refused" });
  return { status: 0, body: "nobody was ready" };
}

/**
 * Sends a POST request on a new connection. The status `refused` means that the connection was refused, so nothing was
 * sent.
 */
function post(
  url: string,
  body: string,
): Promise<HttpResult | { status: "refused"; body: string }> {
  const headers = {
    "content-type": "application/json",
    "content-length": Buffer.byteLength(body),
  };
  return new Promise((resolve) => {
    const outgoingRequest = request(
      url,
      { method: "POST", headers, agent: false },
      (response) => {
        let text = "";
        response.on("data", (chunk) => {
          text += chunk;
        });
        response.on("end", () =>
          resolve({ status: response.statusCode ?? 0, body: text }),
        );
        response.on("error", ({ message }) => resolve({ status: 0, body: message }));
      },
    );
    outgoingRequest.on("error", ({ code, message }: NodeJS.ErrnoException) =>
      resolve({ status: code === "ECONNREFUSED" ? "refused" : 0, body: message }),
    );
    outgoingRequest.end(body);
  });
}

/**
 * Replays the dead letters of the event version that old consumers couldn't read, as an operator would after the
 * upgrade.
 * @returns the number of replayed dead letters
 */
async function replayUnknownVersions(lab: Lab): Promise<number> {
  await lab.waitForQuiet(30_000);
  const otherCodes = (await readDeadLetterCodes(lab)).filter(
    (code) => code !== "UNKNOWN_VERSION",
  );
  if (otherCodes.length > 0)
    throw new Error(`Dead letters for other reasons: ${otherCodes.join(", ")}`);
  const operator = await lab.connectOperator();
  let replayedCount = 0;
  for (const consumer of ["alpha", "beta"])
    replayedCount += await replayAll(lab, operator, consumer);
  await lab.requireQuiet(30_000);
  return replayedCount;
}

async function replayAll(
  lab: Lab,
  operator: ServiceBroker,
  consumer: string,
): Promise<number> {
  const deadLetters = await lab
    .database(consumer)
    .collection<{ _id: string }>("dead_letters")
    .find()
    .toArray();
  await operator.waitForServices([consumer], 20_000);
  let replayedCount = 0;
  for (const { _id: id } of deadLetters) {
    const replay = operator.call(
      `${consumer}.deadLetters.replay`,
      { id },
      { meta: { actor: OPERATOR } },
    );
    replayedCount += await replay.then(() => 1, ignoreIfResolved);
  }
  return replayedCount;
}

/**
 * Counts a rejected replay as 0 if the dead letter is already resolved, and rethrows other errors. That happens when an
 * upgraded consumer has handled a duplicate of the event.
 */
function ignoreIfResolved(error: { data?: { status?: string } }): 0 {
  if (error.data?.status === "resolved") return 0;
  throw error;
}
