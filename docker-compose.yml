# The cluster in containers: cp .env.example .env, set the six passwords below in it, then: docker compose up --build
# Every node joins through RabbitMQ's vhost `transporter`; facts travel through the vhost `events`.

x-node: &node
  build: .
  image: residents
  restart: unless-stopped
  # Every setting in .env reaches the nodes, except those that `environment` fixes.
  env_file: .env
  environment: &environment
    NODE_ENV: production
    DB_PREFIX: app
    HOST: 0.0.0.0
    PORT: 3000
    # Empty: each container has its own.
    NODE_ID: ""
    # The administrators' passwords are for `setup` only.
    MONGO_ROOT_PASSWORD: ""
    RABBITMQ_ROOT_PASSWORD: ""
    # Reached from the network of the containers only: no port of it is published.
    METRICS_HOST: 0.0.0.0
    # MongoDB and RabbitMQ are in that network too.
    ALLOW_PLAIN_CONNECTIONS: "true"
    MONGO_URL: mongodb://app-node:${MONGO_NODE_PASSWORD:?}@mongo:27017/?replicaSet=rs0&authSource=admin
    AMQP_URL: amqp://residents-events:${EVENTS_PASSWORD:?}@rabbitmq:5672/events
    TRANSPORTER_URL: amqp://residents-transporter:${TRANSPORTER_PASSWORD:?}@rabbitmq:5672/transporter
    RABBITMQ_MANAGEMENT_URL: http://rabbitmq:15672
    ADMIN_PASSWORD: ${ADMIN_PASSWORD:?}
  depends_on:
    setup: { condition: service_completed_successfully }
  stop_grace_period: 20s

services:
  mongo:
    image: mongo:8.0
    # A replica set with authentication needs a key of its own, also with a single member.
    entrypoint:
      - bash
      - -c
      - |
        openssl rand -base64 512 > /data/configdb/key && chmod 400 /data/configdb/key && chown mongodb /data/configdb/key
        exec docker-entrypoint.sh mongod --replSet rs0 --keyFile /data/configdb/key --bind_ip_all
    environment:
      # The image's default (0) is faster, but MongoDB 8.0.23 refuses to start with it on Linux 6.19 and later (SERVER-121912).
      GLIBC_TUNABLES: glibc.pthread.rseq=1
      MONGO_INITDB_ROOT_USERNAME: root
      MONGO_INITDB_ROOT_PASSWORD: ${MONGO_ROOT_PASSWORD:?}
    volumes: [mongo:/data/db]
    healthcheck:
      test:
        - CMD-SHELL
        - >-
          mongosh --quiet -u root -p "$$MONGO_INITDB_ROOT_PASSWORD" --eval
          'try { rs.status().ok } catch { rs.initiate({ _id: "rs0", members: [{ _id: 0, host: "mongo:27017" }] }).ok }' | grep 1
      interval: 5s
      start_period: 40s
      retries: 12

  rabbitmq:
    image: rabbitmq:4.2.5-management
    hostname: rabbitmq
    environment:
      RABBITMQ_DEFAULT_USER: root
      RABBITMQ_DEFAULT_PASS: ${RABBITMQ_ROOT_PASSWORD:?}
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: -rabbit max_message_size 134217728
    volumes: [rabbitmq:/var/lib/rabbitmq]
    healthcheck:
      test: [CMD, rabbitmq-diagnostics, -q, check_port_connectivity]
      interval: 5s
      start_period: 30s
      retries: 12

  # Makes the vhosts and the least-privilege users, then ends. Running it again changes nothing but the passwords.
  setup:
    build: .
    image: residents
    command: [node, deploy/users.mjs]
    environment:
      DB_PREFIX: app
      MONGO_ROOT_URL: mongodb://root:${MONGO_ROOT_PASSWORD:?}@mongo:27017/?replicaSet=rs0&authSource=admin
      RABBITMQ_ROOT_URL: http://root:${RABBITMQ_ROOT_PASSWORD:?}@rabbitmq:15672
      MONGO_NODE_PASSWORD: ${MONGO_NODE_PASSWORD:?}
      EVENTS_PASSWORD: ${EVENTS_PASSWORD:?}
      TRANSPORTER_PASSWORD: ${TRANSPORTER_PASSWORD:?}
    healthcheck: { disable: true }
    depends_on:
      mongo: { condition: service_healthy }
      rabbitmq: { condition: service_healthy }

  gateway:
    <<: *node
    environment:
      <<: *environment
      SERVICES: gateway
      DRAIN_NOTICE_MS: 3000
    ports: ["3000:3000"]

  # Two of them: one holds the lease, the other takes over within two lease times.
  relay:
    <<: *node
    environment:
      <<: *environment
      SERVICES: relay
      # What a drain throws away is collected early, by one thread beside its own, and one arena of malloc is enough:
      # less memory at the same speed. 36 MB are there before the first event; the largest events fit.
      NODE_OPTIONS: --max-semi-space-size=1 --max-old-space-size=64 --v8-pool-size=1
      MALLOC_ARENA_MAX: 1
      MONGO_URL: mongodb://app-relay:${MONGO_NODE_PASSWORD:?}@mongo:27017/?replicaSet=rs0&authSource=admin
    deploy: { replicas: 2 }

  domains:
    <<: *node
    environment:
      <<: *environment
      SERVICES: "iam,residency,tickets,community,booking,billing,marketplace,stream,integrations"

  reactions:
    <<: *node
    environment:
      <<: *environment
      SERVICES: "notifications,search,ai,analytics,ops"
      # In small pieces: for the backlog of a consumer.
      NODE_OPTIONS: --max-semi-space-size=4

volumes:
  mongo:
  rabbitmq:
