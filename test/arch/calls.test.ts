/** Checks that calls between services match the diagram in docs/contributors/architecture.md. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { contracts } from "../../services/contracts.ts";

const read = (file) => readFileSync(join(ROOT, file), "utf8");
const actions = new Set(
  contracts.flatMap(({ service, actions }) =>
    Object.keys(actions).map((name) => `${service}.${name}`),
  ),
);

/**
 * Not scanned for calls: the gateway calls all services, and the API key scopes list action names without calling them.
 */
const EXCLUDED_PATHS = [
  "services/gateway/**",
  "services/integrations/contract-scopes.ts",
];

/** A service calls another if its code names one of that service's actions. */
const callsInCode = new Set(
  globSync("services/*/**/*.ts", { cwd: ROOT, exclude: EXCLUDED_PATHS }).flatMap(
    (file) => {
      const caller = file.split("/")[1];
      const code = read(file).replace(/^ *(\/\*|\*|\/\/).*/gm, "");
      return [...code.matchAll(/"((\w+)\.\w+)"/g)]
        .filter(([, action]) => actions.has(action))
        .filter(([, , callee]) => ![caller, "iam", "residency"].includes(callee))
        .map(([, , callee]) => `${caller} calls ${callee}`);
    },
  ),
);

const [, section] = read("docs/contributors/architecture.md").split("## Who calls whom");
const callsInDiagram = [
  ...section.split("```")[1].matchAll(/(\w+) (-->|-\.->) (.+)/g),
].flatMap(([, caller, arrow, callees]) =>
  callees.split(" & ").map((callee) => ({ caller, arrow, called: callee })),
);

it("the calls between services in the code match the diagram in docs/contributors/architecture.md", () => {
  const pairs = callsInDiagram.map(
    ({ caller, called: callee }) => `${caller} calls ${callee}`,
  );
  expect([...callsInCode].sort()).toEqual(pairs.sort());
});

it("the core services depend on no service outside the core", () => {
  const core = ["iam", "residency", "community", "tickets", "booking", "notifications"];
  const forbiddenCalls = callsInDiagram.filter(
    ({ caller, arrow, called: callee }) =>
      arrow === "-->" && core.includes(caller) && !core.includes(callee),
  );
  expect(forbiddenCalls).toEqual([]);
});
