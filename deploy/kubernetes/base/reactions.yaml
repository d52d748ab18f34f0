# What follows an event: messages to people, the search, suggestions, figures.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: reactions
spec:
  # The old pod stays until the starts of a release are over, because the others hear late of its stop on a busy machine.
  minReadySeconds: 15
  selector:
    matchLabels:
      { app.kubernetes.io/name: residents, app.kubernetes.io/component: reactions }
  template:
    metadata:
      labels:
        { app.kubernetes.io/name: residents, app.kubernetes.io/component: reactions }
    spec:
      containers:
        - name: node
          env:
            - { name: SERVICES, value: "notifications,search,ai,analytics,ops" }
            - { name: NODE_OPTIONS, value: --max-semi-space-size=4 }
          ports:
            - { name: metrics, containerPort: 3030 }
          readinessProbe:
            httpGet: { path: /health/ready, port: metrics }
            periodSeconds: 5
          resources:
            requests: { cpu: 500m, memory: 256Mi }
            limits: { memory: 1Gi }
