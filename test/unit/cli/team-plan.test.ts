/** Tests which requests `npm run team` rejects before it changes anything. */
import { expect, it } from "@jest/globals";
import { createRegistry } from "#shared/domain/registry";
import { buildTeamPlan, type Team } from "../../../cli/teams/plan.ts";
import { contracts } from "../../../services/contracts.ts";

const registry = createRegistry(contracts);
const plan = (team: Partial<Team>) =>
  buildTeamPlan(
    { name: "crm", consumes: ["ticket.*"], publishes: [], ...team },
    registry,
  );

it.each<[Partial<Team>, RegExp]>([
  [{ name: "billing" }, /belongs to this product/],
  [{ name: "parked" }, /belongs to this product/],
  [{ name: "teams" }, /belongs to this product/],
  [{ name: "a.*" }, /no name/],
  [{ consumes: [] }, /neither consume nor publish/],
  [{ consumes: ["ticket*"] }, /no binding pattern/],
  [{ consumes: [""] }, /no binding pattern/],
  [{ publishes: ["#"] }, /no routing key/],
  [{ publishes: ["*.created"] }, /no routing key/],
  [{ publishes: ["a.b|.*"] }, /no routing key/],
  [{ publishes: ["payment.*"] }, /an event of billing/],
])("`npm run team` rejects the invalid team definition %j", (team, reason) =>
  expect(() => plan(team)).toThrow(reason),
);

it("a team may publish one of the product's own events if it lists the full event name", () =>
  expect(plan({ publishes: ["ai.summary_ready"] }).topics.write).toBe(
    "^(ai\\.summary_ready)\\z",
  ));
