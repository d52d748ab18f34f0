# Whoever owns data: the gateways ask them, and they follow events of each other.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: domains
spec:
  # The old pod stays until the starts of a release are over, because the others hear late of its stop on a busy machine.
  minReadySeconds: 15
  selector:
    matchLabels:
      { app.kubernetes.io/name: residents, app.kubernetes.io/component: domains }
  template:
    metadata:
      labels: { app.kubernetes.io/name: residents, app.kubernetes.io/component: domains }
    spec:
      containers:
        - name: node
          env:
            - {
                name: SERVICES,
                value: "iam,residency,tickets,community,booking,billing,marketplace,stream,integrations",
              }
          ports:
            - { name: metrics, containerPort: 3030 }
          readinessProbe:
            httpGet: { path: /health/ready, port: metrics }
            periodSeconds: 5
          resources:
            requests: { cpu: 500m, memory: 384Mi }
            limits: { memory: 1Gi }
