/** Gathers what people hold in all services, and sorts it by the reasons that they would keep after a leaving. */
import { createHoldingsLister, meetsNeed } from "#shared/access/holdings";
import { isManagerOf, isPerson } from "#shared/actor";
import type { ResultOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { createTolerantReader } from "#shared/domain/reader";
import { loadOpenWork } from "../../retirement/affected.ts";
import { MAX_LISTED_ITEMS } from "../contract.ts";
import { WAYS } from "../describe.ts";
import { holdings } from "../holdings.ts";

type Item = ResultOf<"iam.previewLeaving">["items"][number];

const LISTERS = {
  tickets: "tickets.listHoldings",
  booking: "booking.listHoldings",
  marketplace: "marketplace.listHoldings",
  community: "community.listHoldings",
  integrations: "integrations.listHoldings",
} as const;

const toTime = ({ at }: Item): number => (at ? Date.parse(at) : Number.MAX_VALUE);

/**
 * Groups the items by kind, with the earliest first, so that a long list still has the next visits. An item that is in
 * several buildings, such as an API key, counts once.
 */
const groupByKind = (items: readonly Item[]) =>
  [...Map.groupBy(items, ({ kind }) => kind)].map(([kind, ofKind]) => {
    const byId = Map.groupBy(ofKind, (item) => (kind === "role" ? item : item.id));
    const merged = [...byId.values()].map((parts): Item => Object.assign({}, ...parts));
    merged.sort((a, b) => toTime(a) - toTime(b));
    return { kind, count: merged.length, items: merged.slice(0, MAX_LISTED_ITEMS) };
  });

export const previewLeaving = implement("residency.previewLeaving", async (context) => {
  const { params, actor, call, now, store } = context;
  const { loss, at = now, household = [], retired } = await WAYS[params.way](context);
  const { people, items: ownItems } = await call("iam.previewLeaving", loss);
  const reasonsByUser = new Map(people.map((person) => [person.userId, person]));
  const query = {
    userIds: [...reasonsByUser.keys()],
    at: new Date(Math.max(at.getTime(), now.getTime())).toISOString(),
  };
  const missing: string[] = [];
  const lists = await Promise.all([
    createHoldingsLister(holdings)({ params: query, store }),
    ...Object.entries(LISTERS).map(async ([service, action]) => {
      const reader = createTolerantReader(call);
      const list = await reader.get(action, query);
      if (reader.isIncomplete()) missing.push(service);
      return list;
    }),
  ]);
  const heldItems = lists
    .flatMap((list) => list?.items ?? [])
    .map(({ need, userId, ...item }) => {
      const reasons = reasonsByUser.get(userId);
      return { ...item, ends: !reasons || !meetsNeed(reasons, need, item.buildingId) };
    });
  // What a person keeps is shown only for the buildings in which something changes.
  const buildingIds = new Set([
    loss.buildingId,
    ...ownItems.filter(({ ends }) => ends).map(({ buildingId }) => buildingId),
  ]);
  const isOwn = people.length === 1 && isPerson(actor, people[0]?.userId);
  const items = [...ownItems, ...heldItems].filter(
    ({ buildingId, ends }) =>
      (isOwn || isManagerOf(actor, buildingId)) &&
      (buildingIds.has(buildingId) || (ends && loss.roles.includes("admin"))),
  );
  const staying = items.filter(({ ends }) => !ends);
  const terms = staying.filter(
    ({ kind }) => kind === "term" && params.way === "move_out",
  );
  const openWork =
    retired && !missing.includes("tickets")
      ? await loadOpenWork(call, actor, retired.place)
      : { openTickets: 0, openDangers: [] };
  return {
    ends: groupByKind(items.filter(({ ends }) => ends)),
    stays: groupByKind(staying),
    decide: { household, terms },
    ...(retired && { retirement: { affected: retired.affected, ...openWork } }),
    missing: missing.sort(),
  };
});
