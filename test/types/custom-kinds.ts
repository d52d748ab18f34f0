/**
 * Types for the Kubernetes custom resources in deploy/kubernetes, limited to the fields that the manifests use. They
 * were checked strictly against the operators' own definitions: RabbitMQ Cluster Operator of 2026-08-06, MongoDB
 * Community Operator of 2025-05-23, KEDA of 2026-08-20. Look up any field that you add in those definitions.
 */

import type { StatefulSetSpec } from "kubernetes-types/apps/v1.js";
import type { Affinity, ResourceRequirements } from "kubernetes-types/core/v1.js";
import type { LabelSelector, ObjectMeta } from "kubernetes-types/meta/v1.js";

interface Kind<V extends string, K extends string, S> {
  apiVersion: V;
  kind: K;
  metadata: ObjectMeta;
  spec: S;
}
interface Ref {
  name: string;
}

export type RabbitmqCluster = Kind<
  "rabbitmq.com/v1beta1",
  "RabbitmqCluster",
  {
    replicas: 1 | 3 | 5;
    image?: string;
    secretBackend?: { externalSecret: Ref };
    tls?: { secretName: string; caSecretName?: string; disableNonTLSListeners?: boolean };
    rabbitmq?: { additionalConfig?: string };
    persistence?: { storage: string; storageClassName?: string };
    resources?: ResourceRequirements;
    affinity?: Affinity;
  }
>;

/** Makes all nested fields optional, for a spec that the Kubernetes operator merges over its own defaults. */
type DeepPartial<T> = T extends (infer I)[]
  ? DeepPartial<I>[]
  : T extends object
    ? { [K in keyof T]?: DeepPartial<T[K]> }
    : T;

export type MongoDBCommunity = Kind<
  "mongodbcommunity.mongodb.com/v1",
  "MongoDBCommunity",
  {
    type: "ReplicaSet";
    members: number;
    version: string;
    additionalMongodConfig?: Record<string, unknown>;
    automationConfig?: {
      replicaSet: {
        settings: {
          electionTimeoutMillis: number;
          heartbeatTimeoutSecs: number;
          catchUpTimeoutMillis: number;
        };
      };
    };
    security: {
      authentication: { modes: ("SCRAM" | "SCRAM-SHA-256" | "SCRAM-SHA-1" | "X509")[] };
      tls?: {
        enabled: boolean;
        certificateKeySecretRef: Ref;
        caCertificateSecretRef: Ref;
      };
    };
    users: {
      name: string;
      db: string;
      passwordSecretRef: Ref;
      scramCredentialsSecretName: string;
      roles: { name: string; db: string }[];
    }[];
    statefulSet?: { spec: DeepPartial<StatefulSetSpec> };
  }
>;

type RabbitTrigger = {
  type: "rabbitmq";
  authenticationRef: Ref;
  metadata: { queueName: string; mode: "QueueLength"; value: string };
};
type CpuTrigger = { type: "cpu"; metricType: "Utilization"; metadata: { value: string } };

export type ScaledObject = Kind<
  "keda.sh/v1alpha1",
  "ScaledObject",
  {
    scaleTargetRef: Ref;
    minReplicaCount: number;
    maxReplicaCount: number;
    triggers: (RabbitTrigger | CpuTrigger)[];
  }
>;

export type TriggerAuthentication = Kind<
  "keda.sh/v1alpha1",
  "TriggerAuthentication",
  { secretTargetRef: { parameter: "host" | "tls" | "ca"; name: string; key: string }[] }
>;

export type PodMonitor = Kind<
  "monitoring.coreos.com/v1",
  "PodMonitor",
  { jobLabel: string; selector: LabelSelector; podMetricsEndpoints: { port: string }[] }
>;

export type Issuer = Kind<
  "cert-manager.io/v1",
  "Issuer",
  { selfSigned: Record<string, never> } | { ca: { secretName: string } }
>;

export type Certificate = Kind<
  "cert-manager.io/v1",
  "Certificate",
  {
    secretName: string;
    issuerRef: Ref;
    isCA?: boolean;
    commonName?: string;
    dnsNames?: string[];
    duration?: string;
    privateKey?: { algorithm: "ECDSA"; size: 256 | 384 };
  }
>;
