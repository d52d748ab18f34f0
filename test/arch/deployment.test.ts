/** Checks that Compose, the Kubernetes manifests and the autoscaler match the services in the code. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { parse, parseAllDocuments } from "yaml";
import { ROOT } from "#harness/root";
import { OPTIONAL_SERVICES } from "#shared/installation/optional-services";
import { listServiceNames } from "../../cli/supervisor/nodes.ts";
import { DEPLOYMENT_EDITS } from "../../scripts/new-domain/create-domain.ts";
import { contracts } from "../../services/contracts.ts";

const readCurrent = (file) => readFileSync(join(ROOT, file), "utf8");
const readWithNewDomain = (file) =>
  DEPLOYMENT_EDITS[file]?.(readCurrent(file), { plural: "meters", singular: "meter" }) ??
  readCurrent(file);
const consumers = contracts.filter(({ consumes }) => consumes.length > 0);

describe.each([
  ["today", readCurrent, []],
  ["after `npm run new:domain`", readWithNewDomain, ["meters"]],
])("deployment files %s", (_, read, addedServices) => {
  const manifests = (file) =>
    parseAllDocuments(read(`deploy/kubernetes/${file}.yaml`)).map((document) =>
      document.toJS(),
    );
  const nodes = Object.fromEntries(
    Object.entries(parse(read("docker-compose.yml"), { merge: true }).services)
      .filter(([, { environment }]) => environment?.SERVICES)
      .map(([name, { environment }]) => [name, environment.SERVICES.split(",")]),
  );

  it("Compose runs each service on exactly one type of node", () => {
    expect(Object.values(nodes).flat().sort()).toEqual(
      [...listServiceNames(ROOT), ...addedServices].sort(),
    );
  });

  it.each(Object.keys(nodes))(
    "the node %s runs the same services in Kubernetes as in Compose",
    (node) => {
      const [{ env }] = manifests(`base/${node}`)[0].spec.template.spec.containers;
      expect(env.find(({ name }) => name === "SERVICES").value.split(",")).toEqual(
        nodes[node],
      );
    },
  );

  it.each(["domains", "reactions"])(
    "the node %s autoscales on CPU load and on the queue length of each required service that it runs",
    (node) => {
      const { triggers } = manifests("production/scaling").find(
        ({ metadata }) => metadata.name === node,
      ).spec;
      const queues = [...consumers.map(({ service }) => service), ...addedServices]
        .filter((name) => nodes[node].includes(name) && !OPTIONAL_SERVICES.includes(name))
        .map((name) => `${name}.q`);
      expect(
        triggers.map(({ type, metadata }) => metadata.queueName ?? type).sort(),
      ).toEqual(["cpu", ...queues].sort());
    },
  );
});

it("pods disable enableServiceLinks, so that Kubernetes injects no environment variables of its own", () => {
  for (const file of ["base/node", "base/setup", "production/backup"]) {
    const { spec } = parseAllDocuments(
      readCurrent(`deploy/kubernetes/${file}.yaml`),
    )[0].toJS();
    expect((spec.jobTemplate?.spec ?? spec).template.spec.enableServiceLinks).toBe(false);
  }
});
