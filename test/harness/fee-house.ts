/** A test fixture, created through the API: a building whose flats have owners who have been charged monthly fees. */
import { toLocalDate } from "#shared/days";
import type { Body, Person, Rest } from "./product.ts";

const MONTHLY_FEE = 25_000;

/**
 * Adds flats with owners to the building, for example the flat `W 7` with `Owner 7`. Then issues the fees for the last
 * `months` months, but not for the current month.
 */
export async function seedFees(
  rest: Rest,
  { buildingId, manager }: { buildingId: string; manager: Person },
  { flats, months }: { flats: number; months: number },
): Promise<void> {
  const buildingPath = `/buildings/${buildingId}`;
  const post = async (status: number, path: string, body?: object): Promise<Body> =>
    (await rest.ok(status, rest.as(manager).post(path, body))).body;
  const formatMonthsAgo = (count: number): string =>
    toLocalDate(Date.now(), "Europe/Berlin")
      .toPlainYearMonth()
      .subtract({ months: count })
      .toString();
  const settings = { currency: "EUR", country: "DE", iban: "DE89370400440532013000" };
  await rest.ok(200, rest.as(manager).patch(`${buildingPath}/billing`, settings));
  const rows = Array.from({ length: flats }, (_, index) => ({
    unit: `W ${index + 1}`,
    name: `Owner ${index + 1}`,
    relation: "owner",
    from: "2020-01-01",
  }));
  await post(200, `${buildingPath}/import`, { rows });
  const plan = await post(201, `${buildingPath}/charge-plans`, {
    name: "House fee",
    basis: "unit",
    amount: MONTHLY_FEE,
    interval: "month",
    from: `${formatMonthsAgo(months)}-01`,
  });
  for (let monthsBack = months; monthsBack > 0; monthsBack--) {
    const run = await post(201, `/charge-plans/${plan.id}/runs`, {
      period: formatMonthsAgo(monthsBack),
    });
    await post(200, `/charge-runs/${run.id}/issue`);
  }
}
