# RabbitMQ's Cluster Operator.
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  name: rabbitmq
spec:
  replicas: 3
  # Without it, an update of the operator may change the version.
  image: rabbitmq:4.2.9-management
  secretBackend:
    # The operator logs in with the secret of this name, whatever is named here.
    externalSecret: { name: rabbitmq-default-user }
  tls:
    secretName: rabbitmq-tls
    # Without it, the operator does not trust the management port.
    caSecretName: rabbitmq-tls
    disableNonTLSListeners: true
  rabbitmq:
    # mixins/docs/clusters.md explains these. With caSecretName, RabbitMQ asks clients for a certificate; ours have none.
    additionalConfig: |
      cluster_partition_handling = pause_minority
      max_message_size = 134217728
      net_ticktime = 10
      quorum_queue.continuous_membership_reconciliation.enabled = true
      quorum_queue.continuous_membership_reconciliation.target_group_size = 3
      quorum_queue.continuous_membership_reconciliation.auto_remove = true
      ssl_options.fail_if_no_peer_cert = false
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
        - podSelector: { matchLabels: { app.kubernetes.io/component: relay } }
        - namespaceSelector:
            { matchLabels: { kubernetes.io/metadata.name: rabbitmq-system } }
          podSelector: { matchLabels: { app.kubernetes.io/component: rabbitmq-operator } }
    # Among themselves: names, the cluster, its tools.
    - ports: [{ port: 4369 }, { port: 25672 }, { port: 35672, endPort: 35682 }]
      from:
        - podSelector: { matchLabels: { app.kubernetes.io/name: rabbitmq } }
    - ports: [{ port: 15691 }]
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
