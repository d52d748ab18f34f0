# Gateways by their processor, the others by what waits in their queues (KEDA). Two of each at least: one may fail.
# An optional service counts by its processor alone: its queue may not exist, and while a trigger fails, no pod is removed.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: gateway
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: gateway }
  minReplicas: 2
  maxReplicas: 8
  metrics:
    - type: Resource
      resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } }
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: rabbitmq
spec:
  secretTargetRef:
    - { parameter: host, name: residents-keda, key: host }
    - { parameter: tls, name: residents-keda, key: tls }
    - { parameter: ca, name: residents-authority, key: ca.crt }
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: domains
spec:
  scaleTargetRef: { name: domains }
  minReplicaCount: 2
  maxReplicaCount: 6
  triggers:
    # The gateways ask them too.
    - type: cpu
      metricType: Utilization
      metadata: { value: "70" }
    - type: rabbitmq
      authenticationRef: { name: rabbitmq }
      metadata: { queueName: iam.q, mode: QueueLength, value: "1000" }
    - type: rabbitmq
      authenticationRef: { name: rabbitmq }
      metadata: { queueName: residency.q, mode: QueueLength, value: "1000" }
    - type: rabbitmq
      authenticationRef: { name: rabbitmq }
      metadata: { queueName: tickets.q, mode: QueueLength, value: "1000" }
    - type: rabbitmq
      authenticationRef: { name: rabbitmq }
      metadata: { queueName: community.q, mode: QueueLength, value: "1000" }
    - type: rabbitmq
      authenticationRef: { name: rabbitmq }
      metadata: { queueName: booking.q, mode: QueueLength, value: "1000" }
    - type: rabbitmq
      authenticationRef: { name: rabbitmq }
      metadata: { queueName: stream.q, mode: QueueLength, value: "1000" }
    - type: rabbitmq
      authenticationRef: { name: rabbitmq }
      metadata: { queueName: integrations.q, mode: QueueLength, value: "1000" }
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: reactions
spec:
  scaleTargetRef: { name: reactions }
  minReplicaCount: 2
  maxReplicaCount: 6
  triggers:
    - type: cpu
      metricType: Utilization
      metadata: { value: "70" }
    - type: rabbitmq
      authenticationRef: { name: rabbitmq }
      metadata: { queueName: notifications.q, mode: QueueLength, value: "1000" }
    - type: rabbitmq
      authenticationRef: { name: rabbitmq }
      metadata: { queueName: search.q, mode: QueueLength, value: "1000" }
    - type: rabbitmq
      authenticationRef: { name: rabbitmq }
      metadata: { queueName: analytics.q, mode: QueueLength, value: "1000" }
