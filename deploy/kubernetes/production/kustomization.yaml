# Everything, with three members of MongoDB and of RabbitMQ, TLS, scaling and metrics. Their operators come first; a part
# that you have already is a line to leave out. See docs/operators/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# Also in the names of certificates.yaml and relay.yaml, and in the addresses that secrets.mjs writes.
namespace: residents
resources:
  - ../base
  - namespace.yaml
  - certificates.yaml
  - mongodb.yaml
  - rabbitmq.yaml
  - backup.yaml
  - scaling.yaml
  - monitoring.yaml
patches:
  - path: relay.yaml
images:
  - name: residents
    newName: registry.example.com/residents
    newTag: "3.0.0"
configMapGenerator:
  - name: residents-settings
    behavior: merge
    envs: [settings.env]
