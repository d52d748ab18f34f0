/** The parts of Kubernetes manifests that tests look at. */

export interface Manifest {
  apiVersion: string;
  kind: string;
  metadata: { name: string; namespace?: string };
  // biome-ignore lint/suspicious/noExplicitAny: its schema is the compiler's matter (test/system/kubernetes/types.test.ts)
  [part: string]: any;
}

export interface Container {
  name: string;
  image: string;
  env?: { name: string; value: string }[];
  envFrom?: { configMapRef: { name: string } }[];
  ports?: { name: string; containerPort: number }[];
  volumeMounts?: { name: string; mountPath: string }[];
  command?: string[];
  startupProbe?: Probe;
  livenessProbe?: Probe;
  readinessProbe?: Probe;
}
interface Probe {
  httpGet: { path: string; port: string };
}

interface Template {
  metadata: { labels: Record<string, string> };
  spec: Manifest["spec"];
}

export const WORKLOADS = ["Deployment", "Job", "CronJob"];
/** Returns the pod template of a workload. */
export const getPodTemplate = ({ kind, spec }: Manifest): Template =>
  (kind === "CronJob" ? spec.jobTemplate.spec : spec).template;
export const listContainers = (manifest: Manifest): Container[] =>
  WORKLOADS.includes(manifest.kind) ? getPodTemplate(manifest).spec.containers : [];
