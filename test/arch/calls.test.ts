/** Who calls whom. The diagram in docs/contributors/architecture.md lists the pairs that are allowed. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { ROOT } from "../../proof/world/root.ts";
import { contracts } from "../../services/contracts.ts";

const read = (file) => readFileSync(join(ROOT, file), "utf8");
const actions = new Set(
  contracts.flatMap(({ service, actions }) =>
    Object.keys(actions).map((name) => `${service}.${name}`),
  ),
);

/** The gateway calls all services. The scopes of API keys only name actions. */
const NO_CALLS = ["services/gateway/**", "services/integrations/contract-scopes.ts"];

/** A service calls another if its code names one of that service's actions. */
const inCode = new Set(
  globSync("services/*/**/*.ts", { cwd: ROOT, exclude: NO_CALLS }).flatMap((file) => {
    const caller = file.split("/")[1];
    const code = read(file).replace(/^ *(\/\*|\*|\/\/).*/gm, "");
    return [...code.matchAll(/"((\w+)\.\w+)"/g)]
      .filter(([, action]) => actions.has(action))
      .filter(([, , called]) => ![caller, "iam", "residency"].includes(called))
      .map(([, , called]) => `${caller} calls ${called}`);
  }),
);

const [, section] = read("docs/contributors/architecture.md").split("## Who calls whom");
const drawn = [...section.split("```")[1].matchAll(/(\w+) (-->|-\.->) (.+)/g)].flatMap(
  ([, caller, arrow, all]) =>
    all.split(" & ").map((called) => ({ caller, arrow, called })),
);

it("a new pair of caller and called service needs its arrow in docs/contributors/architecture.md", () => {
  const pairs = drawn.map(({ caller, called }) => `${caller} calls ${called}`);
  expect([...inCode].sort()).toEqual(pairs.sort());
});

it("no core service needs a later one", () => {
  const core = ["iam", "residency", "community", "tickets", "booking", "notifications"];
  const needed = drawn.filter(
    ({ caller, arrow, called }) =>
      arrow === "-->" && core.includes(caller) && !core.includes(called),
  );
  expect(needed).toEqual([]);
});
