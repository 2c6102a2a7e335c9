# The image of Quorumbook: the download for Linux, and Caddy. Build it from the root of the repository:
#
#   docker build -f deploy/container/Dockerfile -t quorumbook .

# The download takes the Node of this stage, which is the official build.
FROM node:26-trixie-slim AS download
WORKDIR /build
COPY . .
RUN mkdir /download \
 && npm run download -- --to /tmp \
 && tar -xzf /tmp/quorumbook-*.tar.gz --strip-components=1 -C /download

FROM debian:trixie-slim AS quorumbook
# Node needs libatomic1.
RUN apt-get update \
 && apt-get install -y --no-install-recommends ca-certificates caddy libatomic1 tini \
 && rm -rf /var/lib/apt/lists/* \
 && useradd --uid 1000 --user-group --home-dir /var/lib/quorumbook quorumbook \
 && install -d -o 1000 -g 1000 -m 0700 /var/lib/quorumbook
COPY --from=download /download /opt/quorumbook
COPY --chown=1000 deploy/container/health.mjs /opt/
# With QUORUMBOOK_ADDRESS, an empty volume never begins a book by itself. A cluster gives each container its own.
ENV PATH=/opt/quorumbook:/usr/bin NODE_ENV=production QUORUMBOOK_NODES=1 QUORUMBOOK_ADDRESS=127.0.0.1
USER 1000
WORKDIR /var/lib/quorumbook
# The build fails if the image lacks a library that the program needs.
RUN quorumbook --version
VOLUME /var/lib/quorumbook
EXPOSE 80 443 8080 8100 8101 8101/udp
HEALTHCHECK --interval=10s --timeout=5s --start-period=1m \
  CMD ["/opt/quorumbook/node/node", "--env-file-if-exists=quorumbook.env", "/opt/health.mjs"]
# Process 1 inherits all orphans, and Node would leave them as zombies. With -s, tini also works below another init.
ENTRYPOINT ["tini", "-s", "--"]
CMD ["quorumbook", "start", "--host", "0.0.0.0"]
