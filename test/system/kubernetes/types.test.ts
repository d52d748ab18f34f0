/**
 * Type-checks the manifests in deploy/kubernetes against the types of Kubernetes and its operators, so that an unknown
 * field is a compile error.
 */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, describe, expect, it } from "@jest/globals";
import { compile, configFor, makeScratch } from "../../support/compiler.ts";
import { all } from "../../support/fixtures/kubernetes.ts";
import type { Manifest } from "../../support/manifests.ts";

const CUSTOM = fileURLToPath(new URL("../../types/custom-kinds.ts", import.meta.url));
const scratch = makeScratch();
afterAll(() => rmSync(scratch, { recursive: true }));

/**
 * Returns the module with the types for an `apiVersion`. Groups such as `apps` and `networking.k8s.io` belong to
 * Kubernetes. Any other group with a dot belongs to an operator.
 */
function findTypesModule(apiVersion: string): string {
  const [group, version] = apiVersion.includes("/")
    ? apiVersion.split("/")
    : ["core", apiVersion];
  const isBuiltIn = !group?.includes(".") || group.endsWith(".k8s.io");
  return isBuiltIn ? `kubernetes-types/${group?.split(".")[0]}/${version}.js` : CUSTOM;
}

const toTypeScript = (manifests: readonly Manifest[]): string =>
  manifests
    .map((manifest, index) => {
      const type = `import("${findTypesModule(manifest.apiVersion)}").${manifest.kind}`;
      return `export const m${index}: ${type} = ${JSON.stringify(manifest)};`;
    })
    .join("\n");

describe("the manifests of deploy/kubernetes", () => {
  it("all manifests type-check, while a misspelled field and an invalid value do not", () => {
    expect(all.length).toBeGreaterThan(25);
    const [first] = all.filter(({ kind }) => kind === "Deployment");
    const misspelled = structuredClone(first) as Manifest;
    misspelled.spec.template.spec.terminationGracePeriodSecond = 1;
    const cluster = all.find(({ kind }) => kind === "RabbitmqCluster") as Manifest;
    const unsafe = { ...cluster, spec: { ...cluster.spec, replicas: 2 } };
    writeFileSync(join(scratch, "all.ts"), toTypeScript(all));
    writeFileSync(join(scratch, "wrong.ts"), toTypeScript([misspelled, unsafe]));
    writeFileSync(join(scratch, "tsconfig.json"), configFor(["./*.ts"]));
    const faults = compile(scratch)
      .split("\n")
      .filter((line) => /^\S.*error TS/.test(line));
    expect(faults).toEqual([
      expect.stringMatching(/wrong\.ts\(1,.*terminationGracePeriodSecond"/),
      expect.stringMatching(/wrong\.ts\(2,/),
    ]);
  });
});
