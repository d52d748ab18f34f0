/** deploy/kubernetes against the types of Kubernetes and of the operators: the compiler refuses a field that none knows. */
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

/** `apps/v1` and `networking.k8s.io/v1` are Kubernetes' own; any other group with a dot is an operator's. */
function moduleOf(apiVersion: string): string {
  const [group, version] = apiVersion.includes("/")
    ? apiVersion.split("/")
    : ["core", apiVersion];
  const isOwn = !group?.includes(".") || group.endsWith(".k8s.io");
  return isOwn ? `kubernetes-types/${group?.split(".")[0]}/${version}.js` : CUSTOM;
}

const sourceOf = (manifests: readonly Manifest[]): string =>
  manifests
    .map((one, index) => {
      const type = `import("${moduleOf(one.apiVersion)}").${one.kind}`;
      return `export const m${index}: ${type} = ${JSON.stringify(one)};`;
    })
    .join("\n");

describe("the manifests of deploy/kubernetes", () => {
  it("have the fields and values that Kubernetes and the operators know, and no other", () => {
    expect(all.length).toBeGreaterThan(25);
    const [first] = all.filter(({ kind }) => kind === "Deployment");
    const misspelled = structuredClone(first) as Manifest;
    misspelled.spec.template.spec.terminationGracePeriodSecond = 1;
    const cluster = all.find(({ kind }) => kind === "RabbitmqCluster") as Manifest;
    const unsafe = { ...cluster, spec: { ...cluster.spec, replicas: 2 } };
    writeFileSync(join(scratch, "all.ts"), sourceOf(all));
    writeFileSync(join(scratch, "wrong.ts"), sourceOf([misspelled, unsafe]));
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
