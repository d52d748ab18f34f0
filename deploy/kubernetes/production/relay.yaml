# The relay asks RabbitMQ's management API whether the queues have three members.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: relay
spec:
  template:
    spec:
      containers:
        - name: node
          env:
            - name: RABBITMQ_MANAGEMENT_URL
              value: https://rabbitmq.residents.svc:15671
            - { name: NODE_EXTRA_CA_CERTS, value: /run/tls/ca.crt }
