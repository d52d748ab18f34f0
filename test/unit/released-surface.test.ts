/**
 * Checks that applications written for a release keep working. Each kind of breaking change is also injected once, to
 * show that the check finds it.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { Gauge } from "prom-client";
import Type, { type TObject } from "typebox";
import type { ReplCommand } from "#backbone/repl";
import { type ActionDef, type Contract, event } from "#shared/contract";
import { integer, oneOf } from "#shared/settings/setting-readers";
import { dlq } from "../../repl/dlq.ts";
import {
  buildActionSurface,
  type ServiceLike,
} from "../../scripts/released/action-surface.ts";
import {
  buildAsyncApiSurface,
  buildOpenApiSurface,
} from "../../scripts/released/api-surface.ts";
import { findSurfaceBreaks } from "../../scripts/released/breaks.ts";
import {
  loadCurrentSurface,
  newRegistry,
  scripts,
  services,
  sources,
} from "../../scripts/released/current-surface.ts";
import {
  buildMetricSurface,
  buildReplSurface,
  buildSettingSurface,
} from "../../scripts/released/operations-surface.ts";
import {
  freeze,
  listReleases,
  readFrozenDomain,
  readFrozenSurface,
} from "../../scripts/released/releases.ts";
import {
  buildNpmSurface,
  buildTableSurface,
  type Sources,
} from "../../scripts/released/source-surface.ts";
import type { Surface } from "../../scripts/released/surface.ts";
import { buildAsyncApiDocument } from "../../services/gateway/reference/asyncapi.ts";
import { buildOpenApiDocument } from "../../services/gateway/reference/openapi.ts";
import { SETTINGS } from "../../services/settings.ts";
import { tickets } from "../../services/tickets/contract.ts";
import { deferPerTest } from "../support/fixtures/set-up.ts";

const currentSurface = await loadCurrentSurface();
const defer = deferPerTest();

describe("today's code", () => {
  it("is compared with the first frozen release", () => {
    expect(listReleases()).toContain("304b9017");
  });

  it.each(listReleases())("offers all that release %s did", (release) => {
    expect(findSurfaceBreaks(readFrozenSurface(release), currentSurface)).toEqual([]);
  });
});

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

describe("a route", () => {
  const breaks = createBreakFinder<Contract>(
    (part) => buildOpenApiSurface(buildOpenApiDocument([part])),
    tickets,
  );
  const route = "route GET /api/v1/tickets/{id}";

  it("keeps its path, the fields of its answer, and needs nothing new", async () => {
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

  it("may gain an optional parameter and a field", async () => {
    const params = withField(get.params, optionalString);
    expect(
      await breaks(withGet({ params, result: withField(get.result, Type.String()) })),
    ).toEqual([]);
  });
});

describe("an event", () => {
  const publishing = (events: Contract["events"]): Contract => ({ ...tickets, events });
  const title = Type.String();
  const breaks = createBreakFinder<Contract>(
    (part) => buildAsyncApiSurface(buildAsyncApiDocument([part])),
    publishing({ "ticket.named": event({ title }) }),
  );

  it("keeps its name and its fields", async () => {
    expect(await breaks(publishing({ "ticket.titled": event({ title }) }))).toEqual([
      "event ticket.named v1: it was removed",
    ]);
    expect(await breaks(publishing({ "ticket.named": event({}) }))).toEqual([
      "event ticket.named v1: body /payload/title: the field was removed",
    ]);
  });

  it("may gain an optional field", async () => {
    expect(
      await breaks(
        publishing({ "ticket.named": event({ title, colour: optionalString }) }),
      ),
    ).toEqual([]);
  });
});

describe("an action", () => {
  const service = services.find(({ name }) => name === "tickets") as ServiceLike;
  const contractBreaks = createBreakFinder<Contract>(
    (part) => buildActionSurface([service], [part]),
    tickets,
  );
  const serviceBreaks = createBreakFinder<ServiceLike>(
    (part) => buildActionSurface([part], [tickets]),
    service,
  );

  it("keeps its parameters, its result and its callers", async () => {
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

  it("keeps its name, also outside the contract", async () => {
    const actions = without(service.actions ?? {}, "retained");
    expect(await serviceBreaks({ ...service, actions })).toEqual([
      "action tickets.retained: it was removed",
    ]);
  });

  it("may be added, or opened to more callers", async () => {
    expect(
      await serviceBreaks({ ...service, actions: { ...service.actions, count: {} } }),
    ).toEqual([]);
    expect(await contractBreaks(withGet({ access: "public" }))).toEqual([]);
  });
});

describe("a setting", () => {
  const breaks = createBreakFinder(buildSettingSurface, SETTINGS);

  it("keeps its name, its default and the values it accepts", async () => {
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

  it("may be added, or accept more", async () => {
    const extendedSettings = {
      COLOUR: { read: oneOf(["red"]) },
      PORT: { read: integer(3000, -1, 70_000) },
    };
    expect(await breaks({ ...SETTINGS, ...extendedSettings })).toEqual([]);
  });
});

describe("a metric", () => {
  const breaks = createBreakFinder(buildMetricSurface, newRegistry());
  const depth = "residents_queue_messages";
  const replacedBy = (name: string, labelNames: string[]) => {
    const registry = newRegistry();
    registry.removeSingleMetric(depth);
    registry.registerMetric(new Gauge({ name, help: name, labelNames, registers: [] }));
    return registry;
  };

  it("keeps its name and its labels", async () => {
    expect(await breaks(replacedBy("residents_queue_depth", ["queue"]))).toEqual([
      `metric ${depth}: it was removed`,
    ]);
    expect(await breaks(replacedBy(depth, ["name"]))).toEqual([
      `metric ${depth}: queue is no longer among its labels`,
    ]);
  });

  it("keeps the label that all metrics have", async () => {
    const registry = newRegistry();
    registry.setDefaultLabels({ host: "one" });
    expect(await breaks(registry)).toContain(
      `metric ${depth}: node is no longer among its labels`,
    );
  });

  it("may gain a label", async () => {
    expect(await breaks(replacedBy(depth, ["queue", "vhost"]))).toEqual([]);
  });
});

describe("a command of the REPL", () => {
  const breaks = createBreakFinder<ReplCommand>((part) => buildReplSurface([part]), dlq);
  const verbs = currentSurface["repl dlq"]?.has?.verbs ?? [];
  const withVerbs = (words: readonly string[]): ReplCommand => ({
    ...dlq,
    completable: { ...dlq.completable, words: () => words },
  });

  it("keeps its verbs and options, and needs no further argument", async () => {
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

  it("may gain a verb and an option", async () => {
    const options = [...dlq.options, { option: "--quiet", description: "" }];
    expect(await breaks({ ...withVerbs([...verbs, "forget"]), options })).toEqual([]);
  });
});

const editSources = (before: string | RegExp, after: string): Sources =>
  new Map([...sources].map(([file, text]) => [file, text.replace(before, after)]));

describe("an npm command", () => {
  const scriptBreaks = createBreakFinder(
    (lines) => buildNpmSurface(lines, sources),
    scripts,
  );
  const sourceBreaks = createBreakFinder(
    (texts) => buildNpmSurface(scripts, texts),
    sources,
  );

  it("keeps its name and its options", async () => {
    expect(await scriptBreaks(without(scripts, "backup"))).toEqual([
      "npm backup: it was removed",
    ]);
    expect(
      await sourceBreaks(
        editSources('replace: { type: "boolean"', 'force: { type: "boolean"'),
      ),
    ).toEqual(["npm restore: --replace is no longer among its options"]);
  });

  it("may be added", async () => {
    expect(await scriptBreaks({ ...scripts, lint: "biome lint" })).toEqual([]);
  });
});

describe("a table", () => {
  const breaks = createBreakFinder(
    (texts) => buildTableSurface([tickets], texts),
    sources,
  );

  it("keeps the order of its columns", async () => {
    expect(
      await breaks(editSources('"number",\n  "status",', '"status",\n  "number",')),
    ).toEqual([
      "table /tickets/export: column 1 is no longer number",
      "table /tickets/export: column 2 is no longer status",
    ]);
  });

  it("may gain a column at the end", async () => {
    const longer = editSources(/const COLUMNS = \[[^\]]*/, '$&"colour",');
    expect(
      buildTableSurface([tickets], longer)["table /tickets/export"]?.columns,
    ).toContain("colour");
    expect(await breaks(longer)).toEqual([]);
  });

  it("whose columns can't be found is not overlooked", () => {
    expect(() =>
      buildTableSurface([tickets], editSources("longSheetOf(items", "csvOf(items")),
    ).toThrow("tickets.exportCsv must pass sheetOf");
  });
});

it("a change that is listed as harmless is not reported, but the others are", () => {
  const harmless = { "npm a: it was removed": "It never worked." };
  expect(findSurfaceBreaks({ "npm a": {}, "npm b": {} }, {}, harmless)).toEqual([
    "npm b: it was removed",
  ]);
});

describe("freezing", () => {
  const domain = { "contract.ts": "export {};\n" };
  const makeParts = async () => ({ domain });
  async function freezeFirstRelease(surface: Surface): Promise<string> {
    const folder = mkdtempSync(join(tmpdir(), "frozen-"));
    defer(() => rmSync(folder, { recursive: true }));
    await freeze("1.0", surface, makeParts, folder);
    return folder;
  }

  it("loses nothing, and leaves earlier releases as they are", async () => {
    const first = { "npm start": currentSurface["npm start"] ?? {} };
    const folder = await freezeFirstRelease(first);
    await freeze("1.1", currentSurface, makeParts, folder);
    expect(readFrozenSurface("1.0", folder)).toEqual(first);
    expect(JSON.stringify(readFrozenSurface("1.1", folder))).toBe(
      JSON.stringify(currentSurface),
    );
    expect(readFrozenDomain("1.1", folder)).toEqual(domain);
  });

  it.each([
    ["1.1", "1.0 npm start: it was removed"],
    ["1.0", "is no name for a new release"],
    ["--help", "is no name for a new release"],
  ])("refuses %s, and writes nothing: %s", async (release, reason) => {
    const folder = await freezeFirstRelease({ "npm start": {} });
    await expect(freeze(release, {}, makeParts, folder)).rejects.toThrow(reason);
    expect(listReleases(folder)).toEqual(["1.0"]);
  });
});
