/**
 * What `kubectl apply -k` would send, for as much of kustomize as `deploy/kubernetes` uses; anything else is refused.
 * So the manifests are checked where no kubectl is; where it is, a test holds its output against this one.
 */
import { readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseEnv } from "node:util";
import { parse, parseAllDocuments } from "yaml";

export interface Manifest {
  apiVersion: string;
  kind: string;
  metadata: { name: string; namespace?: string };
  // biome-ignore lint/suspicious/noExplicitAny: its schema is the compiler's matter (test/types/kubernetes.test.ts)
  [part: string]: any;
}

interface Kustomization {
  apiVersion: string;
  kind: string;
  resources: string[];
  namespace?: string;
  patches?: { path: string; target: { kind: string } }[];
  images?: { name: string; newName: string; newTag: string }[];
  configMapGenerator?: { name: string; behavior?: "merge"; envs: string[] }[];
}
const KNOWN =
  "apiVersion kind resources namespace patches images configMapGenerator".split(" ");

/** @param folder one with a `kustomization.yaml` */
export function build(folder: string): Manifest[] {
  const read = (name: string): string => readFileSync(join(folder, name), "utf8");
  const plan: Kustomization = parse(read("kustomization.yaml"));
  const strange = Object.keys(plan).filter((key) => !KNOWN.includes(key));
  if (strange.length > 0)
    throw new Error(`${folder}: test/support/kustomize.ts does not know ${strange}`);
  const all = plan.resources.flatMap((name) => manifestsAt(join(folder, name)));
  for (const { name, behavior, envs } of plan.configMapGenerator ?? []) {
    const data = Object.assign({}, ...envs.map((file) => parseEnv(read(file))));
    const found = all.find(
      (one) => one.kind === "ConfigMap" && one.metadata.name === name,
    );
    if (behavior === "merge") Object.assign(found?.data, data);
    else all.push({ apiVersion: "v1", kind: "ConfigMap", metadata: { name }, data });
  }
  for (const { path, target } of plan.patches ?? []) {
    const { metadata: _, ...patch } = parse(read(path));
    for (const one of all.filter(({ kind }) => kind === target.kind)) merge(one, patch);
  }
  for (const { name, newName, newTag } of plan.images ?? [])
    for (const container of all.flatMap(containersOf))
      if (container.image === name) container.image = `${newName}:${newTag}`;
  if (plan.namespace !== undefined)
    for (const { kind, metadata } of all)
      if (kind !== "Namespace") metadata.namespace = plan.namespace;
  return all;
}

function manifestsAt(path: string): Manifest[] {
  if (statSync(path).isDirectory()) return build(path);
  return parseAllDocuments(readFileSync(path, "utf8")).map((document) => {
    const [fault] = document.errors;
    if (fault) throw new Error(`${dirname(path)}: ${fault.message}`);
    return document.toJS();
  });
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
export const templateOf = ({ kind, spec }: Manifest): Template =>
  (kind === "CronJob" ? spec.jobTemplate.spec : spec).template;
export const containersOf = (one: Manifest): Container[] =>
  WORKLOADS.includes(one.kind) ? templateOf(one).spec.containers : [];

type Part = Record<string, unknown>;
const isPart = (value: unknown): value is Part =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** A strategic merge: lists of named things are merged by the name. */
function merge(into: Part, patch: Part): void {
  for (const [key, value] of Object.entries(patch)) {
    const present = into[key];
    if (isPart(present) && isPart(value)) merge(present, value);
    else if (Array.isArray(present) && Array.isArray(value)) mergeNamed(present, value);
    else into[key] = structuredClone(value);
  }
}

function mergeNamed(into: Part[], patch: readonly Part[]): void {
  for (const item of patch) {
    const same = into.find(({ name }) => name === item.name);
    if (same) merge(same, item);
    else into.push(structuredClone(item));
  }
}
