/** The TypeScript client, made from the OpenAPI document of this code: what the document promises, a program gets. */
import { spawnSync } from "node:child_process";
import { expect, it } from "@jest/globals";
import { ROOT } from "../../proof/world/root.ts";
import { openHouse } from "../support/fixtures/product.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const EXAMPLE = new URL(
  "../../clients/typescript/dist/example/report.js",
  import.meta.url,
).href;

/** The example's function. Its own types come from the document: the build has checked them. */
type Report = (
  resident: { url: string; email: string; password: string; unitId: string },
  onReported: (ticket: { id: string; number: number }) => void,
) => Promise<{ id: string; status: string }>;

// The build blocks the event loop, so it runs before the product starts.
const { status, stderr } = spawnSync(process.execPath, ["scripts/build-client.ts"], {
  cwd: ROOT,
  encoding: "utf8",
});
expect([status, stderr.includes("✗")]).toEqual([0, false]);

const { rest, manager, ann, unitId } = await setUp(async (defer) => {
  const { rest, admin, manager, unitId } = await openHouse(defer);
  const ann = await rest.newPerson(admin, "Ann");
  await rest.moveIn(ann, manager, unitId);
  return { rest, manager, ann, unitId };
});

it("a program that is typed by the document logs in, reports a ticket, and hears when work begins", async () => {
  const { reportAndWait } = (await import(EXAMPLE)) as { reportAndWait: Report };
  const begin = (id: string) =>
    rest.ok(
      200,
      rest.as(manager).post(`/tickets/${id}/transitions`, { to: "in_progress" }),
    );
  let begun: Promise<unknown> | undefined;
  const done = await reportAndWait(
    { url: rest.url, ...ann, unitId },
    ({ id, number }) => {
      expect(number).toBe(1);
      begun = begin(id);
    },
  );
  await begun;
  expect(done).toMatchObject({ status: "in_progress" });
});
