# Makes the vhosts and the least-privilege users, then ends. Running it again changes nothing but the passwords.
apiVersion: batch/v1
kind: Job
metadata:
  name: setup
spec:
  # While the servers come up it fails, and is tried again.
  backoffLimit: 10
  # A job can't be changed: it has to be gone before the next version is applied.
  ttlSecondsAfterFinished: 300
  template:
    metadata:
      labels: { app.kubernetes.io/name: residents, app.kubernetes.io/component: setup }
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: setup
          image: residents
          command: [node, --disable-warning=ExperimentalWarning, deploy/users.mjs]
          env:
            - { name: DB_PREFIX, value: app }
            - { name: MONGO_ROOT_URL_FILE, value: /run/secrets/setup/MONGO_ROOT_URL }
            - {
                name: RABBITMQ_ROOT_URL_FILE,
                value: /run/secrets/setup/RABBITMQ_ROOT_URL,
              }
            - {
                name: MONGO_NODE_PASSWORD_FILE,
                value: /run/secrets/setup/MONGO_NODE_PASSWORD,
              }
            - { name: EVENTS_PASSWORD_FILE, value: /run/secrets/setup/EVENTS_PASSWORD }
            - {
                name: TRANSPORTER_PASSWORD_FILE,
                value: /run/secrets/setup/TRANSPORTER_PASSWORD,
              }
            - { name: ACCOUNT_SUFFIX_FILE, value: /run/secrets/setup/ACCOUNT_SUFFIX }
            # RabbitMQ's management API is asked by Node's own fetch.
            - { name: NODE_EXTRA_CA_CERTS, value: /run/tls/ca.crt }
          resources:
            requests: { cpu: 100m, memory: 96Mi }
            limits: { memory: 256Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: secrets, mountPath: /run/secrets/setup, readOnly: true }
            - { name: authority, mountPath: /run/tls, readOnly: true }
      volumes:
        - name: secrets
          secret: { secretName: residents-setup }
        - name: authority
          secret:
            secretName: residents-authority
            optional: true
            items: [{ key: ca.crt, path: ca.crt }]
