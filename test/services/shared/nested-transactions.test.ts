/** Tests that nested calls of a domain's `store.inTransaction` share one transaction. */
import { expect, it } from "@jest/globals";
import Type from "typebox";
import { action, defineContract } from "#shared/contract";
import { domainOf } from "#shared/domain/domain";
import { newId } from "../../../mixins/base/util/values/ids.ts";
import { setUpService } from "../../support/services/service.ts";

const nest = action({
  summary: "Writes a row, and another one in an inner transaction",
  access: "public",
  params: { name: Type.String(), fails: Type.Boolean() },
  result: Type.Object({ name: Type.String() }),
});
const run = ({ store, params: { name, fails } }) =>
  store.inTransaction(async (outer) => {
    await outer.collection("rows").insertOne({ _id: `${name} outer`, name });
    await store.inTransaction((inner) =>
      inner.collection("rows").insertOne({ _id: `${name} inner`, name }),
    );
    if (fails) throw new Error("Undone.");
    return { name };
  });
const contract = defineContract({
  service: "rows",
  summary: "Rows.",
  events: {},
  consumes: [],
  actions: { nest },
});
const { call, db } = await setUpService(
  domainOf(contract, { actions: { nest: { name: "rows.nest", run } } }),
);
const count = (name) => db.collection("rows").countDocuments({ name });

it("an inner transaction is rolled back with the outer one", async () => {
  await expect(call("rows.nest", { name: "a", fails: true })).rejects.toThrow("Undone.");
  expect(await count("a")).toBe(0);
});

it("repeating a call with the same idempotency key returns the same response and writes nothing again", async () => {
  const actor = { userId: newId(), roles: [], memberships: [] };
  const meta = { actor, idempotency: { action: "rows.nest", key: "k" } };
  for (const _ of [1, 2])
    expect(await call("rows.nest", { name: "b", fails: false }, { meta })).toEqual({
      name: "b",
    });
  expect(await count("b")).toBe(2);
});
