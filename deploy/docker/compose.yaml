# A whole installation on one machine, for trying it out: three game nodes, auth-server on MariaDB, nginx,
# Prometheus and Grafana. Only nginx (8080) and Grafana (3000) are published. They speak plain HTTP, so both are on loopback.
#
#   cp deploy/docker/secrets.env.example deploy/docker/.env     then put your own secrets in it
#   docker compose -f deploy/docker/compose.yaml up --build
#
# Three nodes on one machine survive the loss of a process, but not of the machine. For that, see
# docs/operate/cluster.md or deploy/kubernetes.
name: quorumbook

x-node: &node
  build: { context: ../.., dockerfile: deploy/docker/Dockerfile, target: game-node }
  image: quorumbook/game-node
  restart: unless-stopped
  # A leader hands over on SIGTERM; this is how long it may take.
  stop_grace_period: 15s
  depends_on: { certificates: { condition: service_completed_successfully } }
  ulimits: { nofile: 65536 }
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-node-environment: &node-environment
  QUORUMBOOK_CLUSTER_ID: book
  QUORUMBOOK_CLUSTER_SECRET: ${QUORUMBOOK_CLUSTER_SECRET:?see secrets.env.example}
  QUORUMBOOK_PEERS: node1=node1:7000,node2=node2:7000,node3=node3:7000
  QUORUMBOOK_PEER_URLS: node1=http://node1:8090,node2=http://node2:8090,node3=http://node3:8090
  QUORUMBOOK_AUTH_URLS: http://auth:8081
  QUORUMBOOK_TRUSTED_PROXIES: 172.30.0.10
  QUORUMBOOK_ORIGIN: ${QUORUMBOOK_ORIGIN:-}
  QUORUMBOOK_RAFT_TLS_CA: /etc/quorumbook/tls/ca.crt
  QUORUMBOOK_RECEIPT_KEY: /etc/quorumbook/tls/receipts.key
  # Only a new book takes these.
  QUORUMBOOK_RULES: ${QUORUMBOOK_RULES:-}
  QUORUMBOOK_BANKROLL: ${QUORUMBOOK_BANKROLL:-}
  QUORUMBOOK_NO_BACKUP: ${QUORUMBOOK_NO_BACKUP:-}
  # The leader writes the backup to S3.
  QUORUMBOOK_BACKUP_URL: ${QUORUMBOOK_BACKUP_URL:-}
  QUORUMBOOK_BACKUP_KEY: ${QUORUMBOOK_BACKUP_KEY:-}
  AWS_ACCESS_KEY_ID: ${AWS_ACCESS_KEY_ID:-}
  AWS_SECRET_ACCESS_KEY: ${AWS_SECRET_ACCESS_KEY:-}

# Nginx looks names up only when it starts. So the servers behind it have fixed addresses, which a new container keeps.
services:
  certificates:
    build: { context: ../.., dockerfile: deploy/docker/Dockerfile, target: certificates }
    command: [sh, /opt/quorumbook/deploy/tls/issue-certificates.sh, /tls, node1, node2, node3]
    network_mode: none
    volumes: ["tls:/tls"]

  node1:
    <<: *node
    networks: { inside: { ipv4_address: 172.30.0.11 } }
    environment:
      <<: *node-environment
      QUORUMBOOK_NODE_ID: node1
      QUORUMBOOK_RAFT_TLS_KEY: /etc/quorumbook/tls/node1.key
      QUORUMBOOK_RAFT_TLS_CERT: /etc/quorumbook/tls/node1.crt
    volumes: ["node1:/var/lib/quorumbook", "tls:/etc/quorumbook/tls:ro"]
  node2:
    <<: *node
    networks: { inside: { ipv4_address: 172.30.0.12 } }
    environment:
      <<: *node-environment
      QUORUMBOOK_NODE_ID: node2
      QUORUMBOOK_RAFT_TLS_KEY: /etc/quorumbook/tls/node2.key
      QUORUMBOOK_RAFT_TLS_CERT: /etc/quorumbook/tls/node2.crt
    volumes: ["node2:/var/lib/quorumbook", "tls:/etc/quorumbook/tls:ro"]
  node3:
    <<: *node
    networks: { inside: { ipv4_address: 172.30.0.13 } }
    environment:
      <<: *node-environment
      QUORUMBOOK_NODE_ID: node3
      QUORUMBOOK_RAFT_TLS_KEY: /etc/quorumbook/tls/node3.key
      QUORUMBOOK_RAFT_TLS_CERT: /etc/quorumbook/tls/node3.crt
    volumes: ["node3:/var/lib/quorumbook", "tls:/etc/quorumbook/tls:ro"]

  auth:
    <<: *node
    build: { context: ../.., dockerfile: deploy/docker/Dockerfile, target: auth-server }
    image: quorumbook/auth-server
    networks: { inside: { ipv4_address: 172.30.0.9 } }
    environment:
      # MariaDB makes a new self-signed certificate at each start. This network does not leave the machine.
      DATABASE_URL: mysql://quorumbook:${MARIADB_PASSWORD:?see secrets.env.example}@mariadb:3306/quorumbook?tls=off
      QUORUMBOOK_ADMIN: ${QUORUMBOOK_ADMIN:?see secrets.env.example}
      QUORUMBOOK_TRUSTED_PROXIES: 172.30.0.10
      QUORUMBOOK_BACKUP_KEY: ${QUORUMBOOK_BACKUP_KEY:-}
      QUORUMBOOK_BOOK_URL: http://172.30.0.10:8080
      QUORUMBOOK_ORIGIN: ${QUORUMBOOK_ORIGIN:-}
      QUORUMBOOK_SMTP_URL: ${QUORUMBOOK_SMTP_URL:-}
      QUORUMBOOK_MAIL_FROM: ${QUORUMBOOK_MAIL_FROM:-}
    volumes: ["auth:/var/lib/quorumbook"]
    depends_on: { mariadb: { condition: service_healthy } }

  # It starts once .env has COMPOSE_PROFILES=feeds.
  feeds:
    <<: *node
    profiles: [feeds]
    build: { context: ../.., dockerfile: deploy/docker/Dockerfile, target: cli }
    image: quorumbook/cli
    command: [feed, "${QUORUMBOOK_FEEDS:-}"]
    # As process 1, the command would ignore SIGTERM.
    init: true
    networks: [inside]
    environment:
      QUORUMBOOK_URL: http://172.30.0.10:8080
      QUORUMBOOK_TOKEN: ${FEEDS_KEY:-}
      QUORUMBOOK_ODDS_API_KEY: ${QUORUMBOOK_ODDS_API_KEY:-}
      QUORUMBOOK_FOOTBALL_DATA_KEY: ${QUORUMBOOK_FOOTBALL_DATA_KEY:-}
    depends_on: [nginx]

  mariadb:
    image: mariadb:11
    restart: unless-stopped
    networks: [inside]
    environment:
      MARIADB_DATABASE: quorumbook
      MARIADB_USER: quorumbook
      MARIADB_PASSWORD: ${MARIADB_PASSWORD:?see secrets.env.example}
      MARIADB_RANDOM_ROOT_PASSWORD: "1"
    volumes: ["mariadb:/var/lib/mysql"]
    healthcheck:
      test: ["CMD", "healthcheck.sh", "--connect", "--innodb_initialized"]
      interval: 5s
      retries: 20

  nginx:
    image: nginx:stable
    restart: unless-stopped
    networks: { inside: { ipv4_address: 172.30.0.10 } }
    ports: ["${PUBLISH_ON:-127.0.0.1}:8080:8080"]
    environment:
      QUORUMBOOK_LISTEN: 8080 default_server
      QUORUMBOOK_AUTH_SERVER: auth:8081
      QUORUMBOOK_NODE_SERVERS: >-
        server node1:8090 max_fails=1 fail_timeout=2s;
        server node2:8090 max_fails=1 fail_timeout=2s;
        server node3:8090 max_fails=1 fail_timeout=2s;
    volumes:
      - "../nginx/quorumbook.conf.template:/etc/nginx/templates/quorumbook.conf.template:ro"
      - "../nginx/quorumbook-balancers.conf:/etc/nginx/conf.d/quorumbook-balancers.conf:ro"
    # Nginx does not start while a name behind it is unknown.
    depends_on: [node1, node2, node3, auth]

  prometheus:
    image: prom/prometheus:v3.5.0
    restart: unless-stopped
    networks: [inside]
    volumes:
      - "./prometheus.yml:/etc/prometheus/prometheus.yml:ro"
      - "../prometheus/alerts.yml:/etc/prometheus/alerts.yml:ro"
      - "prometheus:/prometheus"

  grafana:
    image: grafana/grafana:12.1.0
    restart: unless-stopped
    networks: [inside]
    ports: ["127.0.0.1:3000:3000"]
    environment:
      GF_SECURITY_ADMIN_PASSWORD: ${GRAFANA_PASSWORD:?see secrets.env.example}
    volumes:
      - "./grafana:/etc/grafana/provisioning:ro"
      - "../grafana/quorumbook.json:/var/lib/grafana/dashboards/quorumbook.json:ro"

networks:
  # Backup, mail and feeds go out from here. Only the published ports lead in.
  inside:
    ipam: { config: [{ subnet: 172.30.0.0/24, ip_range: 172.30.0.128/25 }] }

volumes: { tls: {}, node1: {}, node2: {}, node3: {}, auth: {}, mariadb: {}, prometheus: {} }
