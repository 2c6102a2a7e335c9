# A book on one machine, with HTTPS. docs/operate/containers.md has the commands.
name: quorumbook-book

services:
  book:
    image: quorumbook
    pull_policy: never
    restart: unless-stopped
    stop_grace_period: 1m
    env_file: .env
    environment:
      QUORUMBOOK_DOMAIN: ${QUORUMBOOK_ORIGIN:?copy settings.env.example to .env, and fill it in}
      QUORUMBOOK_KEEP_CONTAINER: "1"
    ports: ["80:80", "443:443"]
    # Caddy may then use those ports without root.
    sysctls: { net.ipv4.ip_unprivileged_port_start: 0 }
    volumes: ["book:/var/lib/quorumbook"]
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

networks:
  # Without IPv6 here, Docker relays IPv6 visitors, and they all get one address.
  # If the host's kernel has IPv6 turned off, delete this whole section.
  default:
    # Docker cannot add IPv6 to a network that exists, so this one does not have Compose's usual name.
    name: ${COMPOSE_PROJECT_NAME:-quorumbook-book}_dual-stack
    enable_ipv6: true
    # Before version 27, Docker does not choose a subnet by itself. This one is private.
    ipam: { config: [{ subnet: "fd71:b00c:5e1a::/64" }] }

volumes:
  book:
