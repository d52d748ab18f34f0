# MongoDB's operator for Kubernetes.
apiVersion: mongodbcommunity.mongodb.com/v1
kind: MongoDBCommunity
metadata:
  name: mongodb
spec:
  type: ReplicaSet
  members: 3
  version: 8.0.38
  # Slow operations would be logged with their names and addresses, which outlive an erased account there.
  additionalMongodConfig:
    operationProfiling.slowOpSampleRate: 0
  automationConfig:
    replicaSet:
      # A new primary within 15 s, also when the old one only hangs: docs/operators/deployment.md.
      settings:
        electionTimeoutMillis: 5000
        heartbeatTimeoutSecs: 5
        catchUpTimeoutMillis: 2000
  security:
    authentication: { modes: [SCRAM] }
    tls:
      enabled: true
      certificateKeySecretRef: { name: mongodb-tls }
      caCertificateSecretRef: { name: residents-authority }
  # For the job `setup`, which makes the users of the nodes.
  users:
    - name: root
      db: admin
      passwordSecretRef: { name: mongodb-root }
      scramCredentialsSecretName: mongodb-root
      roles: [{ name: root, db: admin }]
  statefulSet:
    spec:
      template:
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  podAffinityTerm:
                    topologyKey: kubernetes.io/hostname
                    labelSelector: { matchLabels: { app: mongodb-svc } }
          containers:
            - name: mongod
              resources:
                requests: { cpu: "1", memory: 4Gi }
                limits: { memory: 4Gi }
      volumeClaimTemplates:
        - metadata: { name: data-volume }
          spec:
            accessModes: [ReadWriteOnce]
            resources: { requests: { storage: 50Gi } }
---
# Two of three must be there for a write to be kept.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mongodb
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: mongodb-svc } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mongodb
spec:
  podSelector: { matchLabels: { app: mongodb-svc } }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 27017 }]
      from:
        - podSelector: { matchLabels: { app.kubernetes.io/name: residents } }
        - podSelector: { matchLabels: { app: mongodb-svc } }
