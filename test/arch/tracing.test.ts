/** Where tracing is off, nothing of OpenTelemetry is loaded. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { ROOT } from "../../proof/world/root.ts";

const sources = ["services", "mixins", "repl", "cli", "scripts"].flatMap((folder) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts"))
    .map((name) => join(folder, name)),
);
/** Those with a static import of it. */
const importing = (pattern: RegExp): string[] =>
  sources.filter((file) => pattern.test(readFileSync(join(ROOT, file), "utf8")));

it("only files that are loaded on demand import OpenTelemetry", () => {
  const heavy = importing(/from "@opentelemetry\//);
  expect(heavy.sort()).toEqual([
    "services/shared/tracing/open-telemetry.ts",
    "services/shared/tracing/otel-span.ts",
    "services/shared/tracing/sampler.ts",
  ]);
  const users = importing(/from "[^"]*\/(open-telemetry|otel-span|sampler)\.ts"/);
  expect(users).toEqual(["services/shared/tracing/open-telemetry.ts"]);
});
