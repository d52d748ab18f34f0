/** A building whose flats have owners and have been charged, made through the API. */
import { DateTime } from "luxon";
import type { Body, Person, Rest } from "./product.ts";

const FEE = 25_000;

/** The flat `W 7` belongs to `Owner 7`. The fees of so many past months are issued, this month's are not. */
export async function seedFees(
  rest: Rest,
  { buildingId, manager }: { buildingId: string; manager: Person },
  { flats, months }: { flats: number; months: number },
): Promise<void> {
  const building = `/buildings/${buildingId}`;
  const post = async (status: number, path: string, body?: object): Promise<Body> =>
    (await rest.ok(status, rest.as(manager).post(path, body))).body;
  const monthsAgo = (count: number): string =>
    DateTime.now().setZone("Europe/Berlin").minus({ months: count }).toFormat("yyyy-MM");
  const settings = { currency: "EUR", country: "DE", iban: "DE89370400440532013000" };
  await rest.ok(200, rest.as(manager).patch(`${building}/billing`, settings));
  const rows = Array.from({ length: flats }, (_, at) => ({
    unit: `W ${at + 1}`,
    name: `Owner ${at + 1}`,
    relation: "owner",
    from: "2020-01-01",
  }));
  await post(200, `${building}/import`, { rows });
  const plan = await post(201, `${building}/charge-plans`, {
    name: "House fee",
    basis: "unit",
    amount: FEE,
    interval: "month",
    from: `${monthsAgo(months)}-01`,
  });
  for (let ago = months; ago > 0; ago--) {
    const run = await post(201, `/charge-plans/${plan.id}/runs`, {
      period: monthsAgo(ago),
    });
    await post(200, `/charge-runs/${run.id}/issue`);
  }
}
