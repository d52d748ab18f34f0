# Who may speak with the nodes: callers with the gateways, Prometheus with all. Among themselves they speak through RabbitMQ.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gateway
spec:
  podSelector:
    matchLabels:
      { app.kubernetes.io/name: residents, app.kubernetes.io/component: gateway }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: http }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: metrics
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: residents }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: metrics }]
      from:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: monitoring }
---
# Outwards: names, MongoDB, RabbitMQ, a collector of traces (OTLP). Domains and reactions also reach providers, webhooks and mail servers.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: servers
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: residents }
  policyTypes: [Egress]
  egress:
    - ports: [{ port: 53, protocol: UDP }, { port: 53 }]
    - ports: [{ port: 27017 }, { port: 5671 }, { port: 5672 }, { port: 4318 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: providers
spec:
  podSelector:
    matchExpressions:
      - { key: app.kubernetes.io/name, operator: In, values: [residents] }
      - { key: app.kubernetes.io/component, operator: In, values: [domains, reactions] }
  policyTypes: [Egress]
  egress:
    - ports: [{ port: 443 }, { port: 465 }, { port: 587 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: setup
spec:
  podSelector:
    matchExpressions:
      - { key: app.kubernetes.io/name, operator: In, values: [residents] }
      - { key: app.kubernetes.io/component, operator: In, values: [setup, relay] }
  policyTypes: [Egress]
  egress:
    # RabbitMQ's management: setup makes the users there, and the relay counts the members of the queues.
    - ports: [{ port: 15671 }, { port: 15672 }]
