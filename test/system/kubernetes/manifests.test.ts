/**
 * Tests that the manifests in deploy/kubernetes are consistent with each other, docker-compose.yml, the settings and
 * the docs.
 */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "@jest/globals";
import { parse } from "yaml";
import { ROOT } from "#harness/root";
import type { Env } from "#shared/settings/env";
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
const environment = (manifest: Manifest): Record<string, string> =>
  Object.assign(
    {},
    ...listContainers(manifest).map((container) => buildEnvironment(all, container)),
  );
const withChange = (manifest: Manifest, change: (copy: Manifest) => void): Manifest[] => {
  const copy = structuredClone(manifest);
  change(copy);
  return all.map((other) => (other === manifest ? copy : other));
};

describe("Kubernetes deployments", () => {
  const compose = parse(read("docker-compose.yml"), { merge: true }).services;
  const COMPARED_SETTINGS = ["SERVICES", "NODE_OPTIONS", "MALLOC_ARENA_MAX"];
  const pickComparedSettings = (env: Record<string, unknown>): object =>
    Object.fromEntries(
      COMPARED_SETTINGS.flatMap((name) =>
        name in env ? [[name, String(env[name])]] : [],
      ),
    );

  it("the deployments have the same services and memory settings as docker-compose.yml", () => {
    const expected = Object.entries<{ environment?: object }>(compose).flatMap(
      ([name, { environment = {} }]) =>
        "SERVICES" in environment
          ? [[name, pickComparedSettings(environment as Record<string, unknown>)]]
          : [],
    );
    expect(expected.length).toBeGreaterThan(3);
    expect(
      Object.fromEntries(
        deployments.map((manifest) => [
          manifest.metadata.name,
          pickComparedSettings(environment(manifest)),
        ]),
      ),
    ).toEqual(Object.fromEntries(expected));
    expect(only("Deployment", "relay").spec.replicas).toBe(compose.relay.deploy.replicas);
    expect(listContainers(only("Job", "setup"))[0]?.command?.at(-1)).toBe(
      compose.setup.command.at(-1),
    );
  });

  it.each(deployments.map((manifest) => [manifest.metadata.name, manifest] as const))(
    "%s has valid settings, and a grace period longer than its shutdown time",
    (name, manifest) => {
      const env = readAsMounted(environment(manifest));
      expect(env.MONGO_URL).toContain(name === "relay" ? "//app-relay:" : "//app-node:");
      const { terminationGracePeriodSeconds } = manifest.spec.template.spec;
      // According to docs/operators/deployment.md, a node stops within 15 s plus DRAIN_NOTICE_MS.
      expect(terminationGracePeriodSeconds * 1_000).toBeGreaterThan(
        Math.max(15_000, env.REQUEST_TIMEOUT_MS + 500) + env.DRAIN_NOTICE_MS,
      );
    },
  );

  it("the containers' environments contain only known settings", () => {
    const known = new Set([
      ...Object.keys(readEnv({})),
      "NODE_OPTIONS",
      "MALLOC_ARENA_MAX",
      "NODE_EXTRA_CA_CERTS",
    ]);
    const unknownSettings = deployments.flatMap((manifest) =>
      Object.keys(environment(manifest)).filter(
        (name) => !known.has(name.replace(/_FILE$/, "")),
      ),
    );
    expect(unknownSettings).toEqual([]);
    const users = read("deploy/users.mjs");
    const unknownSetupSettings = Object.keys(environment(only("Job", "setup"))).filter(
      (name) =>
        name !== "NODE_EXTRA_CA_CERTS" &&
        !users.includes(`"${name.replace(/_FILE$/, "")}"`),
    );
    expect(unknownSetupSettings).toEqual([]);
  });

  it("workloads run as non-root and unprivileged, with a read-only file system and no service account token", () => {
    for (const manifest of all.filter(({ kind }) => WORKLOADS.includes(kind))) {
      const { spec } = getPodTemplate(manifest);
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

  /** Parses the settings as a node would, with its secrets mounted as files. */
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

describe("references between manifests", () => {
  it("all selectors, ports, volumes and scaling targets refer to something that exists", () => {
    expect(selectorFaults(all)).toEqual([]);
    expect(referenceFaults(all)).toEqual([]);
  });

  it("the reference checks detect a wrong selector, port, volume and scaling target", () => {
    const service = withChange(only("Service"), ({ spec }) => {
      spec.selector["app.kubernetes.io/component"] = "gate";
    });
    expect(selectorFaults(service)).toEqual(["Service gateway selects no pod"]);
    const policy = withChange(only("NetworkPolicy", "gateway"), ({ spec }) => {
      spec.ingress[0].ports[0].port = "https";
    });
    expect(selectorFaults(policy)).toEqual([
      "NetworkPolicy gateway: no pod that it selects has the port https",
    ]);
    const probe = withChange(only("Deployment", "relay"), ({ spec }) => {
      spec.template.spec.containers[0].readinessProbe.httpGet.port = "http";
      spec.template.spec.volumes.pop();
    });
    expect(referenceFaults(probe)).toEqual([
      "Deployment relay: a probe asks the port http",
      "Deployment relay: no volume tmp",
    ]);
    const scaler = withChange(only("HorizontalPodAutoscaler"), ({ spec }) => {
      spec.scaleTargetRef.name = "api";
    });
    expect(referenceFaults(scaler)).toEqual([
      "HorizontalPodAutoscaler gateway scales nothing",
    ]);
  });
});

describe("the MongoDB and RabbitMQ clusters", () => {
  it("each cluster has three members, and MongoDB has the settings from docs/operators/deployment.md", () => {
    const advised = [
      ...read("docs/operators/deployment.md").matchAll(/cfg\.settings\.(\w+) = (\d+)/g),
    ].map(([, name, value]) => [name, Number(value)]);
    expect(advised).toHaveLength(3);
    const { members, automationConfig } = only("MongoDBCommunity").spec;
    expect(automationConfig.replicaSet.settings).toEqual(Object.fromEntries(advised));
    expect([members, only("RabbitmqCluster").spec.replicas]).toEqual([3, 3]);
  });

  it("RabbitMQ has the settings that mixins/docs/clusters.md recommends", () => {
    const [, advised = ""] =
      /```ini\n(.+?)\n```/s.exec(read("mixins/docs/clusters.md")) ?? [];
    expect(only("RabbitmqCluster").spec.rabbitmq.additionalConfig.split("\n")).toEqual(
      expect.arrayContaining(advised.split("\n")),
    );
  });

  // These requirements come from internal/rabbitmqclient/client.go of the RabbitMQ Cluster Operator 2.22.
  it("the RabbitMQ operator can reach the management port, trust its certificate and log in", () => {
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
