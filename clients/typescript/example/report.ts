/**
 * An example of the client: a resident reports a problem, and waits until somebody starts to work on it. A test builds
 * and runs this program.
 */
import { changes, createClient, type Ticket } from "../src/index.ts";

export interface Resident {
  url: string;
  email: string;
  password: string;
  unitId: string;
}

/**
 * Logs in, creates a ticket, and follows the stream of changes.
 * @returns the ticket, as soon as its status is `in_progress`
 */
export async function reportAndWait(
  { url, email, password, unitId }: Resident,
  onReported: (ticket: Ticket) => void,
) {
  const login = await createClient({ url }).POST("/api/v1/auth/login", {
    body: { email, password },
  });
  if (!login.data) throw new Error(login.error.detail);
  const token = () => login.data.accessToken;
  const client = createClient({ url, token });

  const changeStream = await changes({ url, token, topics: ["tickets"] });
  const { data: ticket, error } = await client.POST("/api/v1/tickets", {
    body: {
      unitId,
      category: "plumbing",
      title: "Leaking tap",
      description: "Water drips under the sink.",
    },
  });
  if (!ticket) throw new Error(`${error.code}: ${error.detail}`);
  onReported(ticket);

  for await (const change of changeStream) {
    if (change.type === "gap" || change.subject.id !== ticket.id) continue;
    const { data } = await client.GET("/api/v1/tickets/{id}", {
      params: { path: { id: ticket.id } },
    });
    if (data?.status === "in_progress") return data;
  }
  throw new Error("The stream has ended.");
}
