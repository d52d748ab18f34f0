# The nodes of docker-compose.yml, for a MongoDB and a RabbitMQ that are there already. See docs/operators/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - setup.yaml
  - gateway.yaml
  - relay.yaml
  - domains.yaml
  - reactions.yaml
  - disruption.yaml
  - network.yaml
patches:
  - path: node.yaml
    target: { kind: Deployment }
configMapGenerator:
  # Its name ends with a hash of its content: a changed setting restarts the nodes, one by one.
  - name: residents-settings
    envs: [settings.env]
