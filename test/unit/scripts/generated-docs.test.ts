/** Checks that the documents which repeat facts from the code still agree with it. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { mainQueueName } from "#backbone/operations";
import { ROOT } from "#harness/root";
import { buildMetricOptions } from "#shared/metrics/app-metrics";
import { renderMetricsPage } from "#shared/metrics/page";
import { isBuiltIn } from "#shared/node/built-in-services";
import { SettingsError } from "#shared/settings/env";
import { stateDiagram, stateMachine } from "#shared/states";
import { renderApiPage } from "../../../scripts/docs/api-page.ts";
import { renderDomainPages } from "../../../scripts/docs/domain-page.ts";
import { renderEnvExample } from "../../../scripts/docs/env-example.ts";
import {
  loadDeclaredErrors,
  updateErrorsPage,
} from "../../../scripts/docs/errors-page.ts";
import { renderLimitsPage } from "../../../scripts/docs/limits-page.ts";
import { renderPrivacyPage } from "../../../scripts/docs/privacy-page.ts";
import { contracts } from "../../../services/contracts.ts";
import { buildRoutes } from "../../../services/gateway/routes.ts";
import { readEnv } from "../../../services/settings.ts";

const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");

function readSources(): [file: string, text: string][] {
  return ["mixins", "services"].flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
      .filter((name) => name.endsWith(".ts"))
      .map((name) => [join(folder, name), read(join(folder, name))]),
  );
}

describe("README.md", () => {
  it("lists every built-in service with its queue", () => {
    const rows = [
      ...read("README.md").matchAll(
        /^\| \[(\w+)\]\(docs\/contributors\/domains.*\| (.+) \|$/gm,
      ),
    ];
    expect(
      Object.fromEntries(
        rows.map(([, name, queue]) => [name, queue]).filter(([name]) => isBuiltIn(name)),
      ),
    ).toEqual(
      Object.fromEntries(
        contracts
          .filter(({ service }) => isBuiltIn(service))
          .map(({ service, consumes }) => [
            service,
            consumes.length > 0 ? `\`${mainQueueName(service)}\`` : "-",
          ]),
      ),
    );
  });
});

describe("docs/developers/errors.md", () => {
  const rows = new Map(
    [...read("docs/developers/errors.md").matchAll(/^\| ([A-Z_]+) \| (\d*) ?\|/gm)].map(
      ([, code, status]) => [code as string, status as string],
    ),
  );

  it("lists exactly the declared error codes, each with its HTTP status", async () => {
    const errors = await loadDeclaredErrors();
    const declaredStatuses = new Map(
      errors.map(({ code, status = "" }) => [code, String(status)]),
    );
    expect(declaredStatuses.size).toBeGreaterThan(40);
    expect(declaredStatuses.size).toBe(errors.length);
    expect(Object.fromEntries([...rows].sort())).toEqual(
      Object.fromEntries([...declaredStatuses].sort()),
    );
  });

  it("the generator keeps folders of the same name apart", async () => {
    const errors = await loadDeclaredErrors();
    const ownerOf = (code) => errors.find((error) => error.code === code).owner;
    expect(ownerOf("SCHEDULE_BUSY")).not.toBe(ownerOf("JOB_STEP_ILLEGAL"));
  });

  it("gives a remedy for every error code", () =>
    expect(
      read("docs/developers/errors.md")
        .split("\n")
        .filter((line) => line.endsWith("| |")),
    ).toEqual([]));

  it("error codes are declared only in files named errors.ts", () => {
    const errorFactories =
      "conflict|errorsOf\\(\\d+\\)|failure|forbidden|invalid|notFound|rateLimited|tooLarge|unauthenticated|unavailable";
    const declares = new RegExp(
      `readonly code = "|\\b(?:${errorFactories})\\(\\s*"[A-Z_\\d]+"`,
    );
    expect(
      readSources().filter(
        ([file, text]) => !file.endsWith("/errors.ts") && declares.test(text),
      ),
    ).toEqual([]);
  });

  it("the generator keeps hand-written text, and updates the error codes and their statuses", () => {
    const page = "## Bikes\n\n| FLAT | 400 | no air | pump |\n| GONE | 404 | | |\n";
    const owner = "services/bikes";
    const rusty = {
      code: "RUSTY",
      status: 409,
      owner,
      sentence: (part: string) => `The ${part} is rusty.`,
    };
    const lost = {
      code: "KEY_LOST",
      owner: "services/bikes/locks",
      sentence: (at: Date) => at.toISOString(),
    };
    expect(
      updateErrorsPage(page, [{ code: "FLAT", status: 409, owner }, rusty, lost]).split(
        "\n",
      ),
    ).toEqual([
      "## Bikes",
      "",
      "| FLAT | 409 | no air | pump |",
      "| RUSTY | 409 | The … is rusty. | |",
      "",
      "## Locks",
      "",
      "| Code | Status | When | What to do |",
      "|---|---|---|---|",
      "| KEY_LOST | | key lost | |",
      "",
    ]);
  });
});

describe("docs/operators/privacy.md", () => {
  it("matches the page that `npm run docs` generates from the contracts", () =>
    expect(read("docs/operators/privacy.md")).toBe(renderPrivacyPage(contracts)));

  it("states every retention period", () =>
    expect(renderPrivacyPage(contracts)).not.toContain("not stated"));
});

describe("docs/developers/limits.md", () => {
  it("matches the limits in the code (otherwise run npm run docs)", () =>
    expect(read("docs/developers/limits.md")).toBe(renderLimitsPage(contracts)));
});

describe("docs/operators/metrics.md", () => {
  it("matches the metric definitions in the code", () =>
    expect(read("docs/operators/metrics.md")).toBe(
      renderMetricsPage(buildMetricOptions(contracts)),
    ));
});

describe("docs/developers/api.md", () => {
  it("lists each route of the contracts once (otherwise run npm run docs)", () => {
    expect(read("docs/developers/api.md")).toBe(renderApiPage(contracts));
    expect(
      renderApiPage(contracts).match(/^\| `(GET|POST|PUT|PATCH|DELETE) /gm),
    ).toHaveLength(buildRoutes(contracts).length);
  });
});

describe("docs/contributors/domains", () => {
  const pages = renderDomainPages(contracts);

  it("contains exactly the pages generated from the domains' contracts", () => {
    expect(readdirSync(join(ROOT, "docs/contributors/domains")).sort()).toEqual(
      [...pages.keys()].sort(),
    );
    for (const [name, text] of pages)
      expect([name, read(`docs/contributors/domains/${name}`)]).toEqual([name, text]);
  });

  it("a state diagram shows the initial states, all transitions and the final states", () => {
    const machine = stateMachine(["open"], {
      open: ["done", "gone"],
      done: ["open"],
      gone: [],
    });
    expect(stateDiagram(machine).split("\n")).toEqual([
      "stateDiagram-v2",
      ...[
        "[*] --> open",
        "open --> done",
        "open --> gone",
        "done --> open",
        "gone --> [*]",
      ].map((line) => `    ${line}`),
    ]);
  });

  it("in every contract's state machine, all states are declared and reachable", () => {
    const machines = contracts.flatMap(({ states = {} }) => Object.entries(states));
    expect(machines.length).toBeGreaterThan(4);
    for (const [name, { initial, steps }] of machines) {
      const reached = new Set<string>(initial);
      for (const state of reached)
        for (const next of steps[state] ?? []) reached.add(next);
      expect([name, [...reached].sort()]).toEqual([name, Object.keys(steps).sort()]);
    }
  });
});

describe(".env.example", () => {
  const example = read(".env.example");
  const names = [...example.matchAll(/^(?:# )?([A-Z][A-Z0-9_]+)=/gm)].map(
    (match) => match[1] as string,
  );

  it("matches the file generated from the settings table", () =>
    expect(example).toBe(renderEnvExample()));

  it("lists exactly the existing settings", () => {
    expect([...names].sort()).toEqual(Object.keys(readEnv({})).sort());
  });

  it("shows the default values", () => {
    const defaults = readEnv({}) as unknown as Record<string, unknown>;
    const documentedDefaults = [...example.matchAll(/^([A-Z][A-Z0-9_]+)=(.*)$/gm)].map(
      ([, name, value]) => [name, value],
    );
    expect(documentedDefaults.length).toBeGreaterThan(15);
    for (const [name, value] of documentedDefaults)
      expect([name, value]).toEqual([name, String(defaults[name as string])]);
  });

  it("the example is a valid configuration, and an invalid value is rejected", () => {
    const settings = Object.fromEntries(
      [...example.matchAll(/^([A-Z][A-Z0-9_]+)=(.*)$/gm)].map(([, n, v]) => [n, v]),
    );
    expect(() => readEnv(settings)).not.toThrow();
    expect(() => readEnv({ ...settings, PORT: "70000" })).toThrow(SettingsError);
  });
});
