/**
 * A service is killed inside its transaction, and again between the commit and the response. A retry with the same
 * idempotency key must result in exactly one ticket.
 */
import { type ApiResponse, allServices, Rest } from "#harness/product";
import { waitFor } from "#harness/waits";
import type { FaultNode } from "../lib/fault-node.ts";
import { createFixture } from "../lib/fixture.ts";
import type { Lab } from "../lib/lab.ts";
import { scenario } from "../lib/scenario.ts";

export default scenario({
  row: 2,
  name: "service-killed",
  fault:
    "A service is killed inside a transaction, and again between the commit and the HTTP response.",
  domain: "product",
  alone: "it starts the whole product itself",
  deadlineMs: 240_000,
  async run(lab) {
    const otherServices = allServices.filter((name) => name !== "tickets");
    const mainNode = await lab.start("home", {
      services: otherServices,
      env: { REQUEST_TIMEOUT_MS: "3000" },
    });
    const node = await lab.start("tickets", { services: ["tickets"] });
    const rest = new Rest(mainNode.url);
    const { resident, house } = await createFixture(rest);
    const client = rest.as(resident);
    const inTransaction = await killAt(lab, node, "service.in-transaction", (key) =>
      createTicket(client, house.unitId, key),
    );
    const afterCommit = await killAt(lab, node, "service.after-commit", (key) =>
      createTicket(client, house.unitId, key),
    );
    if (inTransaction.replayed)
      throw new Error("An answer was stored by a transaction that has not committed.");
    if (!afterCommit.replayed)
      throw new Error("The repeat after the commit was done anew.");
    const happened =
      "two requests cut off; each repeat with its Idempotency-Key gave one ticket and one answer";
    return { happened, healedMs: Math.max(inTransaction.healedMs, afterCommit.healedMs) };
  },
});

const createTicket = (rest: Rest, unitId: string, key: string): Promise<ApiResponse> =>
  rest.post(
    "/tickets",
    { unitId, category: "other", title: `Tap ${key}`, description: "It drips." },
    { "idempotency-key": key },
  );

async function killAt(
  lab: Lab,
  node: FaultNode,
  point: string,
  post: (key: string) => Promise<ApiResponse>,
) {
  // A job's transaction would crash the node too, so all jobs must end first.
  await lab.requireQuiet(60_000);
  await node.armCrash(point);
  // The request is repeated until it crashes the node, because the gateway responds with 503 until it has discovered
  // the service. That takes up to a second.
  const interruptedResponse = await waitFor(
    async () => {
      const response = await post(point);
      return node.isUp ? undefined : response;
    },
    { deadlineMs: 20_000, message: "the request that is cut off" },
  );
  const { signal, at: exitedAt } = await node.exited;
  if (signal !== "SIGKILL") throw new Error(`${point}: ${signal} instead of SIGKILL`);
  if (interruptedResponse.status < 500)
    throw new Error(
      `${point}: ${interruptedResponse.status} although the service had died`,
    );
  await node.start();
  const retryResponse = await waitFor(
    async () => {
      const response = await post(point);
      return response.status === 201 ? response : undefined;
    },
    { deadlineMs: 20_000, message: "the repeat's answer" },
  );
  const healedMs = performance.now() - exitedAt;
  const secondRetry = await post(point);
  if (JSON.stringify(secondRetry.body) !== JSON.stringify(retryResponse.body))
    throw new Error(`${point}: two answers to one key`);
  lab.writeLog.record({
    owner: "tickets",
    eventType: "ticket.created",
    state: "accepted",
    aggregateId: retryResponse.body.id as string,
  });
  const ticketCount = await lab
    .database("tickets")
    .collection("tickets")
    .countDocuments({ title: `Tap ${point}` });
  if (ticketCount !== 1) throw new Error(`${point}: ${ticketCount} tickets`);
  return {
    replayed: retryResponse.headers.get("idempotency-replayed") === "true",
    healedMs,
  };
}
