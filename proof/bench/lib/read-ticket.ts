/** The load of the HTTP benchmarks: a resident reads their tickets, as often as the server can answer. */
import autocannon from "autocannon";
import type { Rest } from "../../world/product.ts";

const SECONDS = 4;
const CONNECTIONS = 20;

export interface Reading {
  /** Each connection has its own ticket, because simultaneous reads of the same one would be merged. */
  paths: readonly string[];
  headers: Record<string, string>;
}

/** Creates a building, a resident and their tickets. */
export async function reportTickets(rest: Rest): Promise<Reading> {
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
  const paths: string[] = [];
  while (paths.length < CONNECTIONS) {
    const { body } = await rest.ok(201, rest.as(resident).post("/tickets", ticket));
    paths.push(`/api/v1/tickets/${body.id}`);
  }
  return { paths, headers: { authorization: `Bearer ${resident.token}` } };
}

/** @throws Error unless every request succeeds */
export async function readAtFullSpeed(
  url: string,
  { paths, headers }: Reading,
): Promise<autocannon.Result> {
  const result = await autocannon({
    // autocannon shares the connections among a list of URLs, which its types do not know.
    url: paths.map((path) => new URL(path, url).href) as never,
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
