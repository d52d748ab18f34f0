/**
 * Tests that rebuilding the balances with an Idempotency-Key stores one complete response, although each building has
 * its own transaction.
 */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import type { Body } from "#harness/product";
import { bank, revenue } from "../../../services/billing/books/ledger/accounts.ts";
import { BALANCES } from "../../../services/billing/books/ledger/balances.ts";
import {
  credit,
  debit,
  postEntries,
} from "../../../services/billing/books/ledger/postings.ts";
import { openProduct } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { broker, rest, admin } = await setUp((defer) =>
  openProduct(defer, {}, { services: ["billing"] }),
);

it("a balance rebuild corrects every building, and a repeat with the same Idempotency-Key gets the complete response", async () => {
  const store = broker.backbone.store("billing", {});
  const buildingIds = [newId(), newId(), newId()];
  for (const buildingId of buildingIds) {
    const subject = { type: "booking" as const, id: newId() };
    const lines = [debit(bank(buildingId), 100), credit(revenue(buildingId), 100)];
    await store.inTransaction((tx) =>
      postEntries(tx, [
        { cause: subject.id, lines, subject, buildingId, currency: "EUR" },
      ]),
    );
  }
  await store.db.collection(BALANCES).deleteMany({});
  const rebuild = async (key: string) => {
    const headers = { "idempotency-key": key };
    const sent = rest.as(admin).post("/ops/billing/trial-balance/rebuild", {}, headers);
    return (await rest.ok(200, sent)).body;
  };
  const first = await rebuild("first");
  expect(first.postings).toBe(6);
  const corrected = first.corrected.map(({ buildingId }: Body) => buildingId);
  expect(new Set(corrected)).toEqual(new Set(buildingIds));
  expect(await rebuild("first")).toEqual(first);
  expect(await rebuild("second")).toEqual({ postings: 6, corrected: [] });
});
