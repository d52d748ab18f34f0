/** Injects each kind of breaking change once, to show that the comparison with the last release finds it. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { Gauge } from "prom-client";
import Type, { type TObject } from "typebox";
import type { ReplCommand } from "#backbone/repl";
import { type ActionDef, type Contract, event } from "#shared/contract";
import { integer, oneOf } from "#shared/settings/setting-readers";
import { dlq } from "../../../cli/repl/dlq.ts";
import {
  buildActionSurface,
  type ServiceLike,
} from "../../../scripts/released/action-surface.ts";
import {
  buildAsyncApiSurface,
  buildOpenApiSurface,
} from "../../../scripts/released/api-surface.ts";
import { findSurfaceBreaks } from "../../../scripts/released/breaks.ts";
import {
  loadCurrentSurface,
  newRegistry,
  scripts,
  services,
  sources,
} from "../../../scripts/released/current-surface.ts";
import {
  buildMetricSurface,
  buildReplSurface,
  buildSettingSurface,
} from "../../../scripts/released/operations-surface.ts";
import {
  findLastRelease,
  freeze,
  readFrozenDomain,
  readFrozenSurface,
} from "../../../scripts/released/releases.ts";
import {
  buildNpmSurface,
  buildTableSurface,
  type Sources,
} from "../../../scripts/released/source-surface.ts";
import type { Surface } from "../../../scripts/released/surface.ts";
import { buildAsyncApiDocument } from "../../../services/gateway/reference/asyncapi.ts";
import { buildOpenApiDocument } from "../../../services/gateway/reference/openapi.ts";
import { SETTINGS } from "../../../services/settings.ts";
import { tickets } from "../../../services/tickets/contract.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const currentSurface = await loadCurrentSurface();
const defer = deferPerTest();

/**
 * Returns a function that lists the breaking changes between `part` of the product and a changed copy of it. `read`
 * extracts the public interface of each.
 */
const createBreakFinder =
  <T>(read: (part: T) => Surface | Promise<Surface>, part: T) =>
  async (changed: T): Promise<string[]> =>
    findSurfaceBreaks(await read(part), await read(changed));

const without = <T>(
  table: Readonly<Record<string, T>>,
  name: string,
): Record<string, T> =>
  Object.fromEntries(Object.entries(table).filter(([key]) => key !== name));

const { get } = tickets.actions;
const withGet = (change: Partial<ActionDef>): Contract => ({
  ...tickets,
  actions: { ...tickets.actions, get: { ...get, ...change } },
});
const withField = (schema: object, field: Type.TSchema): TObject =>
  Type.Object({ ...(schema as TObject).properties, colour: field });
const withoutTitle = Type.Omit(get.result, ["title"]);
const optionalString = Type.Optional(Type.String());

describe("compatibility check for routes", () => {
  const breaks = createBreakFinder<Contract>(
    (part) => buildOpenApiSurface(buildOpenApiDocument([part])),
    tickets,
  );
  const route = "route GET /api/v1/tickets/{id}";

  it("reports a changed path, a removed response field and a new required parameter", async () => {
    expect(
      await breaks(withGet({ rest: { method: "GET", path: "/issues/{id}" } })),
    ).toEqual([`${route}: it was removed`]);
    expect(await breaks(withGet({ result: withoutTitle }))).toEqual([
      `${route}: gives /200/application/json/title: it was removed`,
    ]);
    expect(
      await breaks(withGet({ params: withField(get.params, Type.String()) })),
    ).toEqual([`${route}: takes /query colour: it is required`]);
  });

  it("accepts a new optional parameter and a new response field", async () => {
    const params = withField(get.params, optionalString);
    expect(
      await breaks(withGet({ params, result: withField(get.result, Type.String()) })),
    ).toEqual([]);
  });
});

describe("compatibility check for events", () => {
  const publishing = (events: Contract["events"]): Contract => ({ ...tickets, events });
  const title = Type.String();
  const breaks = createBreakFinder<Contract>(
    (part) => buildAsyncApiSurface(buildAsyncApiDocument([part])),
    publishing({ "ticket.named": event({ title }) }),
  );

  it("reports a renamed event and a removed field", async () => {
    expect(await breaks(publishing({ "ticket.titled": event({ title }) }))).toEqual([
      "event ticket.named v1: it was removed",
    ]);
    expect(await breaks(publishing({ "ticket.named": event({}) }))).toEqual([
      "event ticket.named v1: body /payload/title: the field was removed",
    ]);
  });

  it("accepts a new optional field", async () => {
    expect(
      await breaks(
        publishing({ "ticket.named": event({ title, colour: optionalString }) }),
      ),
    ).toEqual([]);
  });
});

describe("compatibility check for actions", () => {
  const service = services.find(({ name }) => name === "tickets") as ServiceLike;
  const contractBreaks = createBreakFinder<Contract>(
    (part) => buildActionSurface([service], [part]),
    tickets,
  );
  const serviceBreaks = createBreakFinder<ServiceLike>(
    (part) => buildActionSurface([part], [tickets]),
    service,
  );

  it("reports a removed parameter, a removed result field and narrowed access", async () => {
    expect(await contractBreaks(withGet({ params: Type.Object({}) }))).toEqual([
      "action tickets.get: takes /id: it was removed",
    ]);
    expect(await contractBreaks(withGet({ result: withoutTitle }))).toEqual([
      "action tickets.get: gives /title: it was removed",
    ]);
    expect(await contractBreaks(withGet({ access: "staff" }))).toContain(
      "action tickets.get: user is no longer among its callers",
    );
  });

  it("reports a removed action, even if it is not in the contract", async () => {
    const actions = without(service.actions ?? {}, "retained");
    expect(await serviceBreaks({ ...service, actions })).toEqual([
      "action tickets.retained: it was removed",
    ]);
  });

  it("accepts a new action and wider access", async () => {
    expect(
      await serviceBreaks({ ...service, actions: { ...service.actions, count: {} } }),
    ).toEqual([]);
    expect(await contractBreaks(withGet({ access: "public" }))).toEqual([]);
  });
});

describe("compatibility check for settings", () => {
  const breaks = createBreakFinder(buildSettingSurface, SETTINGS);

  it("reports a removed setting, a changed default and narrowed values", async () => {
    expect(
      await breaks({
        ...without(SETTINGS, "HOST"),
        NODE_ENV: { read: oneOf(["development", "production"]) },
        PORT: { read: integer(8080, 1, 65_535) },
      }),
    ).toEqual([
      'setting NODE_ENV: takes /: the choice "test" was removed',
      "setting HOST: it was removed",
      "setting PORT: takes /: minimum changed from 0 to 1",
      "setting PORT: default changed from 3000 to 8080",
    ]);
  });

  it("accepts a new setting and a wider range", async () => {
    const extendedSettings = {
      COLOUR: { read: oneOf(["red"]) },
      PORT: { read: integer(3000, -1, 70_000) },
    };
    expect(await breaks({ ...SETTINGS, ...extendedSettings })).toEqual([]);
  });
});

describe("compatibility check for metrics", () => {
  const breaks = createBreakFinder(buildMetricSurface, newRegistry());
  const depth = "residents_queue_messages";
  const replacedBy = (name: string, labelNames: string[]) => {
    const registry = newRegistry();
    registry.removeSingleMetric(depth);
    registry.registerMetric(new Gauge({ name, help: name, labelNames, registers: [] }));
    return registry;
  };

  it("reports a renamed metric and a removed label", async () => {
    expect(await breaks(replacedBy("residents_queue_depth", ["queue"]))).toEqual([
      `metric ${depth}: it was removed`,
    ]);
    expect(await breaks(replacedBy(depth, ["name"]))).toEqual([
      `metric ${depth}: queue is no longer among its labels`,
    ]);
  });

  it("reports the removal of the default label `node`", async () => {
    const registry = newRegistry();
    registry.setDefaultLabels({ host: "one" });
    expect(await breaks(registry)).toContain(
      `metric ${depth}: node is no longer among its labels`,
    );
  });

  it("accepts a new label", async () => {
    expect(await breaks(replacedBy(depth, ["queue", "vhost"]))).toEqual([]);
  });
});

describe("compatibility check for REPL commands", () => {
  const breaks = createBreakFinder<ReplCommand>((part) => buildReplSurface([part]), dlq);
  const verbs = currentSurface["repl dlq"]?.has?.verbs ?? [];
  const withVerbs = (words: readonly string[]): ReplCommand => ({
    ...dlq,
    completable: { ...dlq.completable, words: () => words },
  });

  it("reports a removed verb or option, and a new required argument", async () => {
    expect(
      await breaks({
        ...withVerbs(verbs.filter((verb) => verb !== "groups")),
        command: "dlq <verb> <id>",
        options: dlq.options.filter(({ option }) => option !== "--force"),
      }),
    ).toEqual([
      "repl dlq: takes /--force: it was removed",
      "repl dlq: takes /argument 2: it is required",
      "repl dlq: groups is no longer among its verbs",
    ]);
  });

  it("accepts a new verb and a new option", async () => {
    const options = [...dlq.options, { option: "--quiet", description: "" }];
    expect(await breaks({ ...withVerbs([...verbs, "forget"]), options })).toEqual([]);
  });
});

const editSources = (before: string | RegExp, after: string): Sources =>
  new Map([...sources].map(([file, text]) => [file, text.replace(before, after)]));

describe("compatibility check for npm commands", () => {
  const scriptBreaks = createBreakFinder(
    (lines) => buildNpmSurface(lines, sources),
    scripts,
  );
  const sourceBreaks = createBreakFinder(
    (texts) => buildNpmSurface(scripts, texts),
    sources,
  );

  it("reports a removed command and a removed option", async () => {
    expect(await scriptBreaks(without(scripts, "backup"))).toEqual([
      "npm backup: it was removed",
    ]);
    expect(
      await sourceBreaks(
        editSources('replace: { type: "boolean"', 'force: { type: "boolean"'),
      ),
    ).toEqual(["npm restore: --replace is no longer among its options"]);
  });

  it("accepts a new command, and the removal of a contributors' command", async () => {
    expect(await scriptBreaks({ ...scripts, check: scripts.doctor })).toEqual([]);
    expect(await scriptBreaks(without(scripts, "fuzz"))).toEqual([]);
  });
});

describe("compatibility check for exported tables", () => {
  const breaks = createBreakFinder(
    (texts) => buildTableSurface([tickets], texts),
    sources,
  );

  it("reports reordered columns", async () => {
    expect(
      await breaks(editSources('"number",\n  "status",', '"status",\n  "number",')),
    ).toEqual([
      "table /tickets/export: column 1 is no longer number",
      "table /tickets/export: column 2 is no longer status",
    ]);
  });

  it("accepts a new column at the end", async () => {
    const longer = editSources(/const COLUMNS = \[[^\]]*/, '$&"colour",');
    expect(
      buildTableSurface([tickets], longer)["table /tickets/export"]?.columns,
    ).toContain("colour");
    expect(await breaks(longer)).toEqual([]);
  });

  it("fails if a table's columns can't be found in the source", () => {
    expect(() =>
      buildTableSurface([tickets], editSources("formatLargeCsv(items", "csvOf(items")),
    ).toThrow("tickets.exportCsv must pass formatCsv");
  });
});

describe("recording a release's public interface", () => {
  const domain = { "contract.ts": "export {};\n" };
  const snapshot = { surface: currentSurface, domain, library: {} };
  function createFolderWithRelease(): string {
    const folder = mkdtempSync(join(tmpdir(), "frozen-"));
    defer(() => rmSync(folder, { recursive: true }));
    mkdirSync(join(folder, "1.0"));
    for (const name of ["surface.json.gz", "shop.json"])
      writeFileSync(join(folder, "1.0", name), "");
    return folder;
  }

  it("stores the interface completely, and keeps only the stored data of the release before", () => {
    const folder = createFolderWithRelease();
    freeze("1.1", snapshot, [], folder);
    expect(findLastRelease(folder)).toBe("1.1");
    expect(JSON.stringify(readFrozenSurface(folder))).toBe(
      JSON.stringify(currentSurface),
    );
    expect(readFrozenDomain(folder)).toEqual(domain);
    expect(readdirSync(join(folder, "1.0"))).toEqual(["shop.json"]);
  });

  it.each([
    ["1.1", "npm start: it was removed"],
    ["1.0", "is no name for a new release"],
    ["--help", "is no name for a new release"],
  ])("rejects the release %s and writes nothing: %s", (release, reason) => {
    const folder = createFolderWithRelease();
    expect(() =>
      freeze(release, snapshot, ["npm start: it was removed"], folder),
    ).toThrow(reason);
    expect(readdirSync(folder)).toEqual(["1.0"]);
  });
});
