/** Checks that the manifests of an installation fit each other, which no schema can. Each fault is a sentence. */
import {
  type Container,
  containersOf,
  type Manifest,
  templateOf,
  WORKLOADS,
} from "./manifests.ts";

const of = (all: readonly Manifest[], ...kinds: string[]): Manifest[] =>
  all.filter(({ kind }) => kinds.includes(kind));
const nameOf = ({ kind, metadata }: Manifest): string => `${kind} ${metadata.name}`;

interface Selector {
  matchLabels?: Record<string, string>;
  matchExpressions?: { key: string; operator: "In" | "NotIn"; values: string[] }[];
}
type Labels = Record<string, string>;

const matches =
  ({ matchLabels = {}, matchExpressions = [] }: Selector) =>
  (labels: Labels): boolean =>
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(
      ({ key, operator, values }) =>
        values.includes(labels[key] ?? "") === (operator === "In"),
    );

/** The labels and ports of pods, including those that operators create. */
interface Pods {
  owner: string;
  labels: Labels;
  ports: readonly (string | number)[];
}

const podsOf = (all: readonly Manifest[]): Pods[] => [
  ...of(all, ...WORKLOADS).map((one) => ({
    owner: nameOf(one),
    labels: templateOf(one).metadata.labels,
    ports: containersOf(one).flatMap(({ ports = [] }) =>
      ports.flatMap(({ name, containerPort }) => [name, containerPort]),
    ),
  })),
  ...of(all, "MongoDBCommunity").map((one) => ({
    owner: nameOf(one),
    labels: { app: `${one.metadata.name}-svc` },
    ports: [27017],
  })),
  ...of(all, "RabbitmqCluster").map((one) => ({
    owner: nameOf(one),
    labels: {
      "app.kubernetes.io/name": one.metadata.name,
      "app.kubernetes.io/component": "rabbitmq",
    },
    ports: [5671, 15671, 15691, 4369, 25672, 35672],
  })),
];

/** Returns a manifest's pod selectors, each with the ports that it names. */
function selections(one: Manifest): { selector: Selector; ports: (string | number)[] }[] {
  const { spec } = one;
  if (one.kind === "Service")
    return [
      {
        selector: { matchLabels: spec.selector },
        ports: spec.ports.map((port: { targetPort: string }) => port.targetPort),
      },
    ];
  if (one.kind === "PodMonitor") {
    const ports = spec.podMetricsEndpoints.map(({ port }: { port: string }) => port);
    return [{ selector: spec.selector, ports }];
  }
  if (one.kind === "PodDisruptionBudget") return [{ selector: spec.selector, ports: [] }];
  if (one.kind === "Deployment") return [{ selector: spec.selector, ports: [] }];
  if (one.kind !== "NetworkPolicy") return [];
  const incoming: {
    ports: { port: string | number }[];
    from?: { podSelector?: Selector; namespaceSelector?: Selector }[];
  }[] = spec.ingress ?? [];
  const callers = incoming.flatMap(({ from = [] }) =>
    // The pods of other namespaces are not in these manifests.
    from.flatMap(({ podSelector, namespaceSelector }) =>
      podSelector && !namespaceSelector ? [{ selector: podSelector, ports: [] }] : [],
    ),
  );
  const ports = incoming.flatMap((rule) => rule.ports.map(({ port }) => port));
  return [{ selector: spec.podSelector, ports }, ...callers];
}

/** Selectors that select nothing, ports that nothing listens on. */
export function selectorFaults(all: readonly Manifest[]): string[] {
  const pods = podsOf(all);
  return all.flatMap((one) =>
    selections(one).flatMap(({ selector, ports }) => {
      const found = pods.filter(({ labels }) => matches(selector)(labels));
      if (found.length === 0) return [`${nameOf(one)} selects no pod`];
      return ports
        .filter((port) => !found.some((pod) => pod.ports.includes(port)))
        .map((port) => `${nameOf(one)}: no pod that it selects has the port ${port}`);
    }),
  );
}

/** Scalers without their Deployment; probes without their port; mounts without their volume, and volumes without a mount. */
export function referenceFaults(all: readonly Manifest[]): string[] {
  const deployments = of(all, "Deployment").map(({ metadata }) => metadata.name);
  const scalers = of(all, "HorizontalPodAutoscaler", "ScaledObject").flatMap((one) =>
    deployments.includes(one.spec.scaleTargetRef.name)
      ? []
      : [`${nameOf(one)} scales nothing`],
  );
  const workloads = of(all, ...WORKLOADS).flatMap((one) => {
    const volumes: string[] = templateOf(one).spec.volumes.map(
      ({ name }: { name: string }) => name,
    );
    const containers = containersOf(one);
    const mounted = containers.flatMap(({ volumeMounts = [] }) =>
      volumeMounts.map(({ name }) => name),
    );
    return [
      ...containers
        .flatMap(probePorts)
        .map((port) => `${nameOf(one)}: a probe asks the port ${port}`),
      ...mounted
        .filter((name) => !volumes.includes(name))
        .map((name) => `${nameOf(one)}: no volume ${name}`),
      ...volumes
        .filter((name) => !mounted.includes(name))
        .map((name) => `${nameOf(one)}: ${name} is not mounted`),
    ];
  });
  return [...scalers, ...workloads];
}

/** Ports that a probe asks and the container does not have. */
function probePorts({ ports = [], ...container }: Container): string[] {
  const { startupProbe, livenessProbe, readinessProbe } = container;
  return [startupProbe, livenessProbe, readinessProbe].flatMap((probe) =>
    probe && !ports.some(({ name }) => name === probe.httpGet.port)
      ? [probe.httpGet.port]
      : [],
  );
}

/** The environment of a container, as Kubernetes puts it together: its own `env` wins. */
export function environmentOf(
  all: readonly Manifest[],
  container: Container,
): Record<string, string> {
  const shared = (container.envFrom ?? []).map(
    ({ configMapRef }) =>
      all.find(
        (one) => one.kind === "ConfigMap" && one.metadata.name === configMapRef.name,
      )?.data,
  );
  const own = (container.env ?? []).map(({ name, value }) => [name, value]);
  return Object.assign({}, ...shared, Object.fromEntries(own));
}

/** Lists the secrets that manifests use as `secret/key`, or as `secret/*` where an operator takes a whole one. */
export function secretsUsed(all: readonly Manifest[]): string[] {
  const files = of(all, ...WORKLOADS).flatMap((one) => {
    const volumes: {
      name: string;
      secret?: { secretName: string; items?: { key: string }[] };
    }[] = templateOf(one).spec.volumes;
    return containersOf(one).flatMap((container) => {
      const paths = Object.entries(environmentOf(all, container)).flatMap(
        ([name, value]) => (name.endsWith("_FILE") ? [value] : []),
      );
      return (container.volumeMounts ?? []).flatMap(({ name, mountPath }) => {
        const secret = volumes.find((volume) => volume.name === name)?.secret;
        if (!secret) return [];
        const keys =
          secret.items?.map(({ key }) => key) ??
          paths.flatMap((path) =>
            path.startsWith(`${mountPath}/`) ? path.slice(mountPath.length + 1) : [],
          );
        return keys.map((key) => `${secret.secretName}/${key}`);
      });
    });
  });
  const operators = all.flatMap(({ kind, spec }) => {
    if (kind === "TriggerAuthentication")
      return spec.secretTargetRef.map(
        ({ name, key }: { name: string; key: string }) => `${name}/${key}`,
      );
    if (kind === "MongoDBCommunity")
      return spec.users.map(
        (user: { passwordSecretRef: { name: string } }) =>
          `${user.passwordSecretRef.name}/password`,
      );
    if (kind === "RabbitmqCluster")
      return [`${spec.secretBackend.externalSecret.name}/*`];
    return [];
  });
  return [...new Set<string>([...files, ...operators])].sort();
}
