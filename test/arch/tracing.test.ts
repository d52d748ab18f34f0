/** Checks that OpenTelemetry is not loaded when tracing is off. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";

const sources = ["services", "mixins", "cli", "scripts"].flatMap((folder) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts"))
    .map((name) => join(folder, name)),
);
/** Returns the source files whose text matches the pattern. */
const findSourcesMatching = (pattern: RegExp): string[] =>
  sources.filter((file) => pattern.test(readFileSync(join(ROOT, file), "utf8")));

it("only files that are loaded on demand import OpenTelemetry", () => {
  const otelImporters = findSourcesMatching(/from "@opentelemetry\//);
  expect(otelImporters.sort()).toEqual([
    "services/shared/tracing/open-telemetry.ts",
    "services/shared/tracing/otel-span.ts",
    "services/shared/tracing/sampler.ts",
  ]);
  const indirectImporters = findSourcesMatching(
    /from "[^"]*\/(open-telemetry|otel-span|sampler)\.ts"/,
  );
  expect(indirectImporters).toEqual(["services/shared/tracing/open-telemetry.ts"]);
});
