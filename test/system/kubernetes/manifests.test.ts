/** deploy/kubernetes: do the manifests fit each other, docker-compose.yml, the settings, and what the docs promise? */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "@jest/globals";
import { parse } from "yaml";
import type { Env } from "#shared/settings/env";
import { ROOT } from "../../../proof/world/root.ts";
import { readEnv } from "../../../services/settings.ts";
import { all, only, secretOf } from "../../support/fixtures/kubernetes.ts";
import {
  buildEnvironment,
  referenceFaults,
  selectorFaults,
} from "../../support/manifest-faults.ts";
import {
  getPodTemplate,
  listContainers,
  type Manifest,
  WORKLOADS,
} from "../../support/manifests.ts";

const read = (path: string): string => readFileSync(join(ROOT, path), "utf8");
const folder = mkdtempSync(join(tmpdir(), "residents-kubernetes-"));
afterAll(() => rmSync(folder, { recursive: true }));

const deployments = all.filter(({ kind }) => kind === "Deployment");
const environment = (one: Manifest): Record<string, string> =>
  Object.assign(
    {},
    ...listContainers(one).map((container) => buildEnvironment(all, container)),
  );
const changed = (one: Manifest, change: (copy: Manifest) => void): Manifest[] => {
  const copy = structuredClone(one);
  change(copy);
  return all.map((other) => (other === one ? copy : other));
};

describe("the nodes", () => {
  const compose = parse(read("docker-compose.yml"), { merge: true }).services;
  const SAME = ["SERVICES", "NODE_OPTIONS", "MALLOC_ARENA_MAX"];
  const shapeOf = (env: Record<string, unknown>): object =>
    Object.fromEntries(
      SAME.flatMap((name) => (name in env ? [[name, String(env[name])]] : [])),
    );

  it("are those of docker-compose.yml, each with its services and its memory", () => {
    const wanted = Object.entries<{ environment?: object }>(compose).flatMap(
      ([name, { environment = {} }]) =>
        "SERVICES" in environment
          ? [[name, shapeOf(environment as Record<string, unknown>)]]
          : [],
    );
    expect(wanted.length).toBeGreaterThan(3);
    expect(
      Object.fromEntries(
        deployments.map((one) => [one.metadata.name, shapeOf(environment(one))]),
      ),
    ).toEqual(Object.fromEntries(wanted));
    expect(only("Deployment", "relay").spec.replicas).toBe(compose.relay.deploy.replicas);
    expect(listContainers(only("Job", "setup"))[0]?.command?.at(-1)).toBe(
      compose.setup.command.at(-1),
    );
  });

  it.each(deployments.map((one) => [one.metadata.name, one] as const))(
    "%s starts with its settings, and has the time to stop that they promise",
    (name, one) => {
      const env = readAsMounted(environment(one));
      expect(env.MONGO_URL).toContain(name === "relay" ? "//app-relay:" : "//app-node:");
      const { terminationGracePeriodSeconds } = one.spec.template.spec;
      // docs/operators/deployment.md: a node stops within 15 s and a DRAIN_NOTICE_MS.
      expect(terminationGracePeriodSeconds * 1_000).toBeGreaterThan(
        Math.max(15_000, env.REQUEST_TIMEOUT_MS + 500) + env.DRAIN_NOTICE_MS,
      );
    },
  );

  it("have settings that exist, and nothing else in their environment", () => {
    const known = new Set([
      ...Object.keys(readEnv({})),
      "NODE_OPTIONS",
      "MALLOC_ARENA_MAX",
      "NODE_EXTRA_CA_CERTS",
    ]);
    const strange = deployments.flatMap((one) =>
      Object.keys(environment(one)).filter(
        (name) => !known.has(name.replace(/_FILE$/, "")),
      ),
    );
    expect(strange).toEqual([]);
    const users = read("deploy/users.mjs");
    const ofSetup = Object.keys(environment(only("Job", "setup"))).filter(
      (name) =>
        name !== "NODE_EXTRA_CA_CERTS" &&
        !users.includes(`"${name.replace(/_FILE$/, "")}"`),
    );
    expect(ofSetup).toEqual([]);
  });

  it("run without rights: no root, no writable image, no privileges, no token of the cluster", () => {
    for (const one of all.filter(({ kind }) => WORKLOADS.includes(kind))) {
      const { spec } = getPodTemplate(one);
      expect(spec).toMatchObject({
        automountServiceAccountToken: false,
        securityContext: { runAsNonRoot: true, runAsUser: 1000 },
      });
      for (const container of spec.containers)
        expect(container.securityContext).toEqual({
          allowPrivilegeEscalation: false,
          readOnlyRootFilesystem: true,
          capabilities: { drop: ["ALL"] },
        });
    }
  });

  /** The settings as the node reads them, its secrets from files. */
  function readAsMounted(given: Record<string, string>): Env {
    const authority = join(folder, "ca.crt");
    writeFileSync(authority, "an authority");
    mkdirSync(join(folder, "residents"), { recursive: true });
    for (const [key, value] of Object.entries(secretOf("residents")))
      writeFileSync(
        join(folder, "residents", key),
        value.replaceAll("/run/tls/ca.crt", authority),
      );
    const moved = Object.entries(given).map(([name, value]) => [
      name,
      value.replace("/run/secrets", folder),
    ]);
    return readEnv({ ...Object.fromEntries(moved), NODE_ENV: "production" });
  }
});

describe("the manifests", () => {
  it("select pods that there are, and name ports, volumes and targets that they have", () => {
    expect(selectorFaults(all)).toEqual([]);
    expect(referenceFaults(all)).toEqual([]);
  });

  it("are told when they do not", () => {
    const service = changed(only("Service"), ({ spec }) => {
      spec.selector["app.kubernetes.io/component"] = "gate";
    });
    expect(selectorFaults(service)).toEqual(["Service gateway selects no pod"]);
    const policy = changed(only("NetworkPolicy", "gateway"), ({ spec }) => {
      spec.ingress[0].ports[0].port = "https";
    });
    expect(selectorFaults(policy)).toEqual([
      "NetworkPolicy gateway: no pod that it selects has the port https",
    ]);
    const probe = changed(only("Deployment", "relay"), ({ spec }) => {
      spec.template.spec.containers[0].readinessProbe.httpGet.port = "http";
      spec.template.spec.volumes.pop();
    });
    expect(referenceFaults(probe)).toEqual([
      "Deployment relay: a probe asks the port http",
      "Deployment relay: no volume tmp",
    ]);
    const scaler = changed(only("HorizontalPodAutoscaler"), ({ spec }) => {
      spec.scaleTargetRef.name = "api";
    });
    expect(referenceFaults(scaler)).toEqual([
      "HorizontalPodAutoscaler gateway scales nothing",
    ]);
  });
});

describe("three members of each server", () => {
  it("with the settings that docs/operators/deployment.md names", () => {
    const advised = [
      ...read("docs/operators/deployment.md").matchAll(/cfg\.settings\.(\w+) = (\d+)/g),
    ].map(([, name, value]) => [name, Number(value)]);
    expect(advised).toHaveLength(3);
    const { members, automationConfig } = only("MongoDBCommunity").spec;
    expect(automationConfig.replicaSet.settings).toEqual(Object.fromEntries(advised));
    expect([members, only("RabbitmqCluster").spec.replicas]).toEqual([3, 3]);
  });

  it("with the settings of RabbitMQ that the library's manual names", () => {
    const [, advised = ""] =
      /```ini\n(.+?)\n```/s.exec(read("mixins/docs/clusters.md")) ?? [];
    expect(only("RabbitmqCluster").spec.rabbitmq.additionalConfig.split("\n")).toEqual(
      expect.arrayContaining(advised.split("\n")),
    );
  });

  // internal/rabbitmqclient/client.go of the Cluster Operator 2.22.
  it("and RabbitMQ's operator can reach its management port, trust it, and log in", () => {
    const { metadata, spec } = only("RabbitmqCluster");
    const secret = `${metadata.name}-default-user`;
    expect(spec.secretBackend.externalSecret.name).toBe(secret);
    expect(secretOf(secret)).toMatchObject({
      username: "root",
      password: expect.any(String),
    });
    expect(spec.tls.caSecretName).toBe(spec.tls.secretName);
    const { from } = only("NetworkPolicy", "rabbitmq").spec.ingress.find(
      ({ ports }) => ports[0].port === 15671,
    );
    const component = (peer) =>
      peer.podSelector.matchLabels["app.kubernetes.io/component"];
    expect(from.map(component)).toEqual(["setup", "relay", "rabbitmq-operator"]);
    expect(environment(only("Deployment", "relay")).RABBITMQ_MANAGEMENT_URL).toBe(
      new URL(secretOf("residents-setup").RABBITMQ_ROOT_URL).origin,
    );
  });
});
