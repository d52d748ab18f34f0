# RabbitMQ's Cluster Operator.
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  name: rabbitmq
spec:
  replicas: 3
  # Without it, an update of the operator may change the version.
  image: rabbitmq:4.2.5-management
  secretBackend:
    externalSecret: { name: rabbitmq-root }
  tls:
    secretName: rabbitmq-tls
    disableNonTLSListeners: true
  rabbitmq:
    additionalConfig: |
      cluster_partition_handling = pause_minority
      max_message_size = 134217728
  persistence: { storage: 20Gi }
  resources:
    requests: { cpu: "1", memory: 2Gi }
    limits: { cpu: "2", memory: 2Gi }
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector: { matchLabels: { app.kubernetes.io/name: rabbitmq } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rabbitmq
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app.kubernetes.io/name: rabbitmq } }
---
# Whoever can write to the transporter's vhost can call any action: nobody else gets as far as the port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rabbitmq
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: rabbitmq } }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 5671 }]
      from:
        - podSelector: { matchLabels: { app.kubernetes.io/name: residents } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: keda } }
    - ports: [{ port: 15671 }]
      from:
        - podSelector: { matchLabels: { app.kubernetes.io/component: setup } }
    # Among themselves: names, the cluster, its tools.
    - ports: [{ port: 4369 }, { port: 25672 }, { port: 35672, endPort: 35682 }]
      from:
        - podSelector: { matchLabels: { app.kubernetes.io/name: rabbitmq } }
    - ports: [{ port: 15691 }]
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
