/** Tests imports and exports that are processed in chunks: no row is lost or duplicated at a chunk boundary. */
import { describe, expect, it } from "@jest/globals";
import { parse } from "csv-parse/sync";
import { CHUNK_SIZE } from "#backbone/basics";
import { camt, IBAN } from "../../support/camt.ts";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, manager, building } = await setUp(async (defer) => {
  const { rest, home } = await openHouse(defer, {}, { services: ["billing"] });
  return {
    rest,
    manager: rest.as(home.manager),
    building: `/buildings/${home.buildingId}`,
  };
});
const numbers = Array.from({ length: CHUNK_SIZE + 1 }, (_, n) => n);

describe("a resident list that is imported in several chunks", () => {
  const send = (lines: string[]) =>
    manager.post(`${building}/import`, ["unit,name", ...lines].join("\n"), {
      "content-type": "text/csv",
    });

  it("imports every row once, changes nothing on a second import, and exports all rows", async () => {
    const people = numbers.map((n) => ({ unit: `W ${n}`, name: `Ann ${n}` }));
    const lines = people.map(({ unit, name }) => `${unit},${name}`);
    const added = { added: people.length, changed: 0, unchanged: 0 };
    expect((await send(lines)).body).toMatchObject({ units: added, people: added });
    const unchanged = { added: 0, changed: 0, unchanged: people.length };
    expect((await send(lines)).body).toMatchObject({
      units: unchanged,
      people: unchanged,
    });
    const { body } = await rest.ok(200, manager.get(`${building}/people.csv`));
    expect(parse(body, { bom: true, columns: true })).toMatchObject([
      { unit: "A1" },
      ...people,
    ]);
  });

  it("a list with many invalid rows is rejected with only its first 100 errors", async () => {
    const { body } = await rest.ok(422, send(numbers.map(() => "a,b,c")));
    expect(body.errors).toHaveLength(100);
    expect(body.errors[0].path).toBe("line 2");
  });
});

describe("a bank statement that is imported in several chunks", () => {
  it("every transfer that an earlier statement already contained is recognised as a duplicate", async () => {
    await rest.settled();
    await rest.ok(200, manager.patch(`${building}/billing`, { iban: IBAN }));
    const send = async (some: number[]) => {
      const file = camt(some.map((n) => ({ amount: "1.00", bankReference: `R${n}` })));
      const type = { "content-type": "application/octet-stream" };
      return (
        await rest.ok(201, manager.post(`${building}/statements?name=a.xml`, file, type))
      ).body;
    };
    expect(await send(numbers)).toMatchObject({
      transfers: CHUNK_SIZE + 1,
      fresh: CHUNK_SIZE + 1,
    });
    expect(await send([-1, ...numbers])).toMatchObject({
      transfers: CHUNK_SIZE + 2,
      fresh: 1,
    });
  });
});
