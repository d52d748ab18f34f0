/** The load of the HTTP benchmarks: a resident reads their ticket, as often as the server can answer. */
import autocannon from "autocannon";
import type { Rest } from "../../world/product.ts";

const SECONDS = 4;
const CONNECTIONS = 20;

/** Creates building, resident and ticket. @returns the request that reads it */
export async function reportTicket(rest: Rest) {
  const admin = await rest.admin();
  const { unitId, manager } = await rest.newBuilding(admin, "Bench");
  const resident = await rest.newPerson(admin, "Benita");
  await rest.moveIn(resident, manager, unitId);
  const ticket = {
    unitId,
    category: "plumbing",
    title: "Leaking tap",
    description: "It drips.",
  };
  const { body } = await rest.ok(201, rest.as(resident).post("/tickets", ticket));
  return {
    path: `/api/v1/tickets/${body.id}`,
    headers: { authorization: `Bearer ${resident.token}` },
  };
}

/** @throws Error unless every request succeeds */
export async function readAtFullSpeed(
  url: string,
  headers: Record<string, string>,
): Promise<autocannon.Result> {
  const result = await autocannon({
    url,
    headers,
    connections: CONNECTIONS,
    duration: SECONDS,
    workers: 1,
  });
  const { non2xx, errors } = result;
  if (non2xx + errors > 0)
    throw new Error(`${url}: ${non2xx} answers were no 2xx, ${errors} failed.`);
  return result;
}
