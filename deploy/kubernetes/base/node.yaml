# What every node has: kustomization.yaml lays it over each Deployment.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: each
spec:
  # At the first installation, nodes fail until the servers run. `rollout status` gives up after this time.
  progressDeadlineSeconds: 1500
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    spec:
      automountServiceAccountToken: false
      # Each Service of the namespace would become settings: one named `metrics` would set METRICS_PORT.
      enableServiceLinks: false
      # DRAIN_NOTICE_MS, then whatever is in flight (REQUEST_TIMEOUT_MS), then the end of the connections.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile: { type: RuntimeDefault }
      # The pods of one kind on machines of their own, where there are enough.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: residents }
          matchLabelKeys: [app.kubernetes.io/component]
      containers:
        - name: node
          image: residents
          envFrom:
            - configMapRef: { name: residents-settings }
          # A node that waits for MongoDB or RabbitMQ lives: starting it again would not help. Nor would it where all of
          # them start at once on busy machines: a start of 3 s has taken 100 there.
          startupProbe:
            httpGet: { path: /health/live, port: metrics }
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /health/live, port: metrics }
            timeoutSeconds: 3
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: secrets, mountPath: /run/secrets/residents, readOnly: true }
            - { name: authority, mountPath: /run/tls, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: secrets
          secret: { secretName: residents }
        # Who has signed the certificates of MongoDB and RabbitMQ, where it is an authority of your own.
        - name: authority
          secret:
            secretName: residents-authority
            optional: true
            items: [{ key: ca.crt, path: ca.crt }]
        - name: tmp
          emptyDir: {}
