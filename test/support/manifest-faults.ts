/**
 * Checks that an installation's Kubernetes manifests are consistent with each other, which schema validation can't
 * check. Each problem is reported as a sentence.
 */
import {
  type Container,
  getPodTemplate,
  listContainers,
  type Manifest,
  WORKLOADS,
} from "./manifests.ts";

const filterByKind = (manifests: readonly Manifest[], ...kinds: string[]): Manifest[] =>
  manifests.filter(({ kind }) => kinds.includes(kind));
const formatName = ({ kind, metadata }: Manifest): string => `${kind} ${metadata.name}`;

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

/** The labels and ports of a group of pods, including pods that a Kubernetes operator creates. */
interface Pods {
  owner: string;
  labels: Labels;
  ports: readonly (string | number)[];
}

const listPods = (manifests: readonly Manifest[]): Pods[] => [
  ...filterByKind(manifests, ...WORKLOADS).map((manifest) => ({
    owner: formatName(manifest),
    labels: getPodTemplate(manifest).metadata.labels,
    ports: listContainers(manifest).flatMap(({ ports = [] }) =>
      ports.flatMap(({ name, containerPort }) => [name, containerPort]),
    ),
  })),
  ...filterByKind(manifests, "MongoDBCommunity").map((manifest) => ({
    owner: formatName(manifest),
    labels: { app: `${manifest.metadata.name}-svc` },
    ports: [27017],
  })),
  ...filterByKind(manifests, "RabbitmqCluster").map((manifest) => ({
    owner: formatName(manifest),
    labels: {
      "app.kubernetes.io/name": manifest.metadata.name,
      "app.kubernetes.io/component": "rabbitmq",
    },
    ports: [5671, 15671, 15691, 4369, 25672, 35672],
  })),
];

/** Returns a manifest's pod selectors, each with the ports that it names. */
function listSelectors(
  manifest: Manifest,
): { selector: Selector; ports: (string | number)[] }[] {
  const { spec } = manifest;
  if (manifest.kind === "Service")
    return [
      {
        selector: { matchLabels: spec.selector },
        ports: spec.ports.map((port: { targetPort: string }) => port.targetPort),
      },
    ];
  if (manifest.kind === "PodMonitor") {
    const ports = spec.podMetricsEndpoints.map(({ port }: { port: string }) => port);
    return [{ selector: spec.selector, ports }];
  }
  if (manifest.kind === "PodDisruptionBudget")
    return [{ selector: spec.selector, ports: [] }];
  if (manifest.kind === "Deployment") return [{ selector: spec.selector, ports: [] }];
  if (manifest.kind !== "NetworkPolicy") return [];
  const incoming: {
    ports: { port: string | number }[];
    from?: { podSelector?: Selector; namespaceSelector?: Selector }[];
  }[] = spec.ingress ?? [];
  const callers = incoming.flatMap(({ from = [] }) =>
    // Skips selectors for other namespaces, because their pods are not in these manifests.
    from.flatMap(({ podSelector, namespaceSelector }) =>
      podSelector && !namespaceSelector ? [{ selector: podSelector, ports: [] }] : [],
    ),
  );
  const ports = incoming.flatMap((rule) => rule.ports.map(({ port }) => port));
  return [{ selector: spec.podSelector, ports }, ...callers];
}

/** Reports selectors that match no pod, and ports that none of the selected pods has. */
export function selectorFaults(manifests: readonly Manifest[]): string[] {
  const pods = listPods(manifests);
  return manifests.flatMap((manifest) =>
    listSelectors(manifest).flatMap(({ selector, ports }) => {
      const found = pods.filter(({ labels }) => matches(selector)(labels));
      if (found.length === 0) return [`${formatName(manifest)} selects no pod`];
      return ports
        .filter((port) => !found.some((pod) => pod.ports.includes(port)))
        .map(
          (port) =>
            `${formatName(manifest)}: no pod that it selects has the port ${port}`,
        );
    }),
  );
}

/**
 * Reports broken references: a scaler without its Deployment, a probe without its port, a mount without its volume, and
 * a volume without a mount.
 */
export function referenceFaults(manifests: readonly Manifest[]): string[] {
  const deployments = filterByKind(manifests, "Deployment").map(
    ({ metadata }) => metadata.name,
  );
  const scalers = filterByKind(
    manifests,
    "HorizontalPodAutoscaler",
    "ScaledObject",
  ).flatMap((manifest) =>
    deployments.includes(manifest.spec.scaleTargetRef.name)
      ? []
      : [`${formatName(manifest)} scales nothing`],
  );
  const workloads = filterByKind(manifests, ...WORKLOADS).flatMap((manifest) => {
    const volumes: string[] = getPodTemplate(manifest).spec.volumes.map(
      ({ name }: { name: string }) => name,
    );
    const containers = listContainers(manifest);
    const mounted = containers.flatMap(({ volumeMounts = [] }) =>
      volumeMounts.map(({ name }) => name),
    );
    return [
      ...containers
        .flatMap(findMissingProbePorts)
        .map((port) => `${formatName(manifest)}: a probe asks the port ${port}`),
      ...mounted
        .filter((name) => !volumes.includes(name))
        .map((name) => `${formatName(manifest)}: no volume ${name}`),
      ...volumes
        .filter((name) => !mounted.includes(name))
        .map((name) => `${formatName(manifest)}: ${name} is not mounted`),
    ];
  });
  return [...scalers, ...workloads];
}

/** Returns the ports that the container's probes use, but that the container doesn't declare. */
function findMissingProbePorts({ ports = [], ...container }: Container): string[] {
  const { startupProbe, livenessProbe, readinessProbe } = container;
  return [startupProbe, livenessProbe, readinessProbe].flatMap((probe) =>
    probe && !ports.some(({ name }) => name === probe.httpGet.port)
      ? [probe.httpGet.port]
      : [],
  );
}

/** Returns a container's environment as Kubernetes builds it: the container's own `env` overrides its ConfigMaps. */
export function buildEnvironment(
  manifests: readonly Manifest[],
  container: Container,
): Record<string, string> {
  const shared = (container.envFrom ?? []).map(
    ({ configMapRef }) =>
      manifests.find(
        (manifest) =>
          manifest.kind === "ConfigMap" && manifest.metadata.name === configMapRef.name,
      )?.data,
  );
  const own = (container.env ?? []).map(({ name, value }) => [name, value]);
  return Object.assign({}, ...shared, Object.fromEntries(own));
}

/**
 * Lists the secrets that the manifests use as `secret/key`, or as `secret/*` if a Kubernetes operator reads the whole
 * secret.
 */
export function secretsUsed(manifests: readonly Manifest[]): string[] {
  const files = filterByKind(manifests, ...WORKLOADS).flatMap((manifest) => {
    const volumes: {
      name: string;
      secret?: { secretName: string; items?: { key: string }[] };
    }[] = getPodTemplate(manifest).spec.volumes;
    return listContainers(manifest).flatMap((container) => {
      const paths = Object.entries(buildEnvironment(manifests, container)).flatMap(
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
  const operators = manifests.flatMap(({ kind, spec }) => {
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
