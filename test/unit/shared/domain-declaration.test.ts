/** Tests that a domain whose implementation doesn't match its contract fails to start. */
import { describe, expect, it } from "@jest/globals";
import { action, type Contract, defineContract } from "#shared/contract";
import { domainOf } from "#shared/domain/domain";
import type { AnyImplementation } from "#shared/domain/implement";

const contractWithActions = (...names: string[]): Contract => {
  const actionDefinition = action({
    summary: "Does it",
    access: "public",
    params: {},
  });
  const actions = Object.fromEntries(names.map((name) => [name, actionDefinition]));
  return defineContract({
    service: "lifts",
    summary: "Lifts",
    events: {},
    consumes: [],
    actions,
  });
};
const implementations = (...names: string[]): Record<string, AnyImplementation> =>
  Object.fromEntries(
    names.map((name) => [name, { name: `lifts.${name}`, run: async () => ({}) }]),
  );

describe("declaring a domain", () => {
  it.each([
    [
      "an action without an implementation",
      contractWithActions("stop", "go"),
      ["go"],
      "lifts.stop has no implementation.",
    ],
    [
      "an implementation of nothing",
      contractWithActions("go"),
      ["go", "fly"],
      "lifts.fly is implemented, but not in the contract",
    ],
    [
      "a name of the backbone's",
      contractWithActions("traceEvent"),
      ["traceEvent"],
      "lifts.traceEvent has the name of one of the backbone's actions",
    ],
  ])("rejects %s", (_, contract, names, message) => {
    expect(() => domainOf(contract, { actions: implementations(...names) })).toThrow(
      message,
    );
  });
});
