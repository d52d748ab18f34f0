/** A service is killed inside its transaction, and between commit and response. The idempotency key makes retries safe. */
import { type Answer, allServices, Rest } from "../../world/product.ts";
import { waitFor } from "../../world/waits.ts";
import type { FaultNode } from "../lib/fault-node.ts";
import { settle } from "../lib/house.ts";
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
    const others = allServices.filter((name) => name !== "tickets");
    const home = await lab.start("home", {
      services: others,
      env: { REQUEST_TIMEOUT_MS: "3000" },
    });
    const node = await lab.start("tickets", { services: ["tickets"] });
    const rest = new Rest(home.url);
    const { olga, house } = await settle(rest);
    const resident = rest.as(olga);
    const inside = await killAt(lab, node, "service.in-transaction", (key) =>
      create(resident, house.unitId, key),
    );
    const after = await killAt(lab, node, "service.after-commit", (key) =>
      create(resident, house.unitId, key),
    );
    if (inside.replayed)
      throw new Error("An answer was stored by a transaction that has not committed.");
    if (!after.replayed) throw new Error("The repeat after the commit was done anew.");
    const happened =
      "two requests cut off; each repeat with its Idempotency-Key gave one ticket and one answer";
    return { happened, healedMs: Math.max(inside.healedMs, after.healedMs) };
  },
});

const create = (rest: Rest, unitId: string, key: string): Promise<Answer> =>
  rest.post(
    "/tickets",
    { unitId, category: "other", title: `Tap ${key}`, description: "It drips." },
    { "idempotency-key": key },
  );

async function killAt(
  lab: Lab,
  node: FaultNode,
  point: string,
  post: (key: string) => Promise<Answer>,
) {
  await node.stop();
  await node.start(point);
  // Service discovery takes up to a second; until then the gateway responds with 503.
  const cut = await waitFor(
    async () => {
      const answer = await post(point);
      return node.isUp ? undefined : answer;
    },
    { deadlineMs: 20_000, message: "the request that is cut off" },
  );
  const { signal, at } = await node.exited;
  if (signal !== "SIGKILL") throw new Error(`${point}: ${signal} instead of SIGKILL`);
  if (cut.status < 500)
    throw new Error(`${point}: ${cut.status} although the service had died`);
  await node.start("");
  const repeat = await waitFor(
    async () => {
      const answer = await post(point);
      return answer.status === 201 ? answer : undefined;
    },
    { deadlineMs: 20_000, message: "the repeat's answer" },
  );
  const healedMs = performance.now() - at;
  const again = await post(point);
  if (JSON.stringify(again.body) !== JSON.stringify(repeat.body))
    throw new Error(`${point}: two answers to one key`);
  lab.ledger.record({
    owner: "tickets",
    eventType: "ticket.created",
    state: "accepted",
    aggregateId: repeat.body.id as string,
  });
  const made = await lab
    .database("tickets")
    .collection("tickets")
    .countDocuments({ title: `Tap ${point}` });
  if (made !== 1) throw new Error(`${point}: ${made} tickets`);
  return { replayed: repeat.headers.get("idempotency-replayed") === "true", healedMs };
}
