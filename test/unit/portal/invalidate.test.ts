/** Tests that the portal's views show a change, whenever they were loaded. */
import { expect, it } from "@jest/globals";
import { QueryClient, QueryObserver } from "@tanstack/preact-query";
import { invalidate } from "../../../portal/api/invalidate.ts";

/** Shows a view whose requests read the server's state at once, and respond when `respond` has been called. */
function openView() {
  const client = new QueryClient();
  const server = { state: "open", requests: 0 };
  const { promise, resolve: respond } = Promise.withResolvers();
  async function queryFn() {
    const { state } = server;
    server.requests++;
    await promise;
    return state;
  }
  const view = new QueryObserver(client, { queryKey: ["transfer"], queryFn });
  view.subscribe(() => {});
  return { client, server, respond, view };
}

it("a view whose first response predates a change is fetched again", async () => {
  const { client, server, respond, view } = openView();
  server.state = "booked";
  const refetching = invalidate(client);
  respond();
  await refetching;
  expect(view.getCurrentResult().data).toBe("booked");
});

it("a view that has already loaded is fetched only once after a change", async () => {
  const { client, server, respond, view } = openView();
  respond();
  await view.refetch();
  server.state = "booked";
  await invalidate(client);
  expect([view.getCurrentResult().data, server.requests]).toEqual(["booked", 2]);
});
