/** Generates the load of the HTTP benchmarks: a resident requests their tickets as fast as the server can respond. */
import autocannon from "autocannon";
import type { Rest } from "#harness/product";

const DURATION_SECONDS = 4;
const CONNECTIONS = 20;

export interface TicketRequests {
  /**
   * The path of one ticket for each connection. The tickets differ, because the server would merge simultaneous reads
   * of the same ticket.
   */
  paths: readonly string[];
  headers: Record<string, string>;
}

/**
 * Creates a building, a resident, and one ticket for each connection. Returns the paths and headers for reading these
 * tickets.
 */
export async function reportTickets(rest: Rest): Promise<TicketRequests> {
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

/**
 * Requests the tickets as fast as possible for a few seconds, and returns autocannon's statistics.
 * @throws Error if any request fails
 */
export async function readAtFullSpeed(
  url: string,
  { paths, headers }: TicketRequests,
): Promise<autocannon.Result> {
  const result = await autocannon({
    // Given a list of URLs, autocannon divides its connections among them. The cast is needed because its types allow
    // only one URL.
    url: paths.map((path) => new URL(path, url).href) as never,
    headers,
    connections: CONNECTIONS,
    duration: DURATION_SECONDS,
    workers: 1,
  });
  const { non2xx, errors } = result;
  if (non2xx + errors > 0)
    throw new Error(`${url}: ${non2xx} answers were no 2xx, ${errors} failed.`);
  return result;
}
