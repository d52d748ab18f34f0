# Every night at two, the latest 14 stay: docs/operators/backup.md. A copy outside of this cluster is yours to make.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup
spec:
  schedule: "0 2 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          labels:
            { app.kubernetes.io/name: residents, app.kubernetes.io/component: backup }
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            fsGroup: 1000
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: backup
              image: residents
              command: [node, --disable-warning=ExperimentalWarning]
              args: [scripts/backup.ts, --to, /backups, --keep, "14"]
              env:
                - { name: DB_PREFIX, value: app }
                - { name: MONGO_URL_FILE, value: /run/secrets/setup/MONGO_ROOT_URL }
                # For a restore: it empties the queues.
                - { name: AMQP_URL_FILE, value: /run/secrets/residents/AMQP_URL }
              resources:
                requests: { cpu: 250m, memory: 256Mi }
                limits: { memory: 1Gi }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              volumeMounts:
                - { name: setup, mountPath: /run/secrets/setup, readOnly: true }
                - { name: secrets, mountPath: /run/secrets/residents, readOnly: true }
                - { name: authority, mountPath: /run/tls, readOnly: true }
                - { name: backups, mountPath: /backups }
          volumes:
            - name: setup
              secret:
                secretName: residents-setup
                items: [{ key: MONGO_ROOT_URL, path: MONGO_ROOT_URL }]
            - name: secrets
              secret:
                secretName: residents
                items: [{ key: AMQP_URL, path: AMQP_URL }]
            - name: authority
              secret:
                secretName: residents-authority
                items: [{ key: ca.crt, path: ca.crt }]
            - name: backups
              persistentVolumeClaim: { claimName: backups }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: backups
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 50Gi } }
