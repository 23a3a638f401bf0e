# Three nodes, each a broker and a controller, without encryption or authentication:
#
#   CONSOLE_PASSWORD=... docker compose up --wait
#
# Other containers connect to moldau-1:19092, and this machine to localhost:9092. With CONSOLE_PASSWORD, the user admin
# signs in to the web console at http://localhost:9080. Without it, the console cannot be reached.
name: moldau

x-node: &node
  image: moldau:1.0.0
  restart: unless-stopped
  stop_grace_period: 5m
  healthcheck:
    test: [CMD-SHELL, "wget -q -Y off -O /dev/null http://127.0.0.1:9404/ready"]
    interval: 5s
    timeout: 10s
    start_period: 2m

x-settings: &settings
  KAFKA_PROCESS_ROLES: broker,controller
  # A container has one address in each of its networks, so the listeners name none.
  KAFKA_LISTENERS: DOCKER://:19092,HOST://:9092,CONTROLLER://:9093
  KAFKA_MOLDAU_METRICS_LISTENERS: http://0.0.0.0:9404
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: DOCKER:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_INTER_BROKER_LISTENER_NAME: DOCKER
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@moldau-1:9093,2@moldau-2:9093,3@moldau-3:9093
  KAFKA_LOG_DIRS: /var/lib/kafka/data/logs
  KAFKA_MOLDAU_BALANCE: act

services:
  moldau-1:
    <<: *node
    hostname: moldau-1
    ports: ["127.0.0.1:9092:9092", "127.0.0.1:9080:9080"]
    volumes: ["data-1:/var/lib/kafka/data"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: "1"
      KAFKA_ADVERTISED_LISTENERS: DOCKER://moldau-1:19092,HOST://localhost:9092,CONTROLLER://moldau-1:9093
      KAFKA_MOLDAU_HTTP_PASSWORD: ${CONSOLE_PASSWORD:-}

  moldau-2:
    <<: *node
    hostname: moldau-2
    ports: ["127.0.0.1:9094:9092"]
    volumes: ["data-2:/var/lib/kafka/data"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: "2"
      KAFKA_ADVERTISED_LISTENERS: DOCKER://moldau-2:19092,HOST://localhost:9094,CONTROLLER://moldau-2:9093

  moldau-3:
    <<: *node
    hostname: moldau-3
    ports: ["127.0.0.1:9096:9092"]
    volumes: ["data-3:/var/lib/kafka/data"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: "3"
      KAFKA_ADVERTISED_LISTENERS: DOCKER://moldau-3:19092,HOST://localhost:9096,CONTROLLER://moldau-3:9093

volumes:
  data-1:
  data-2:
  data-3:
