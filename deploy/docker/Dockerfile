# The images of Quorumbook, from the root of the repository:
#
#   docker build -f deploy/docker/Dockerfile --target game-node   -t quorumbook/game-node .
#   docker build -f deploy/docker/Dockerfile --target auth-server -t quorumbook/auth-server .
#   docker build -f deploy/docker/Dockerfile --target cli         -t quorumbook/cli .

# The package as npm would install it: bin/, dist/ and the licences.
FROM node:26-trixie-slim AS build
WORKDIR /build
COPY . .
RUN npm ci --ignore-scripts && node scripts/build-package.mjs

# uWebSockets.js, from its author. Only the two binaries that run here are kept.
FROM node:26-trixie-slim AS uws
WORKDIR /uws
RUN apt-get update \
 && apt-get install -y --no-install-recommends ca-certificates git \
 && npm install --ignore-scripts --allow-git=root uNetworking/uWebSockets.js#v20.69.0 \
 && find node_modules/uWebSockets.js -name '*.node' ! -name "uws_linux_*_$(node -p process.versions.modules).node" -delete

FROM node:26-trixie-slim AS runtime
ENV NODE_ENV=production
WORKDIR /opt/quorumbook
COPY --from=build /build/package.json /build/LICENSE ./
COPY --from=build /build/bin bin
COPY --from=build /build/dist dist
COPY --from=build /build/docs docs
RUN install -d -o node -g node -m 0700 /var/lib/quorumbook
VOLUME /var/lib/quorumbook
USER node
# The build fails if the image lacks a library that the program needs.
RUN node bin/quorumbook.mjs --version
# SIGTERM makes a leader hand over first. Node is process 1, so it receives the signal.
STOPSIGNAL SIGTERM

FROM runtime AS game-node
COPY --from=uws /uws/node_modules/uWebSockets.js node_modules/uWebSockets.js
# We have tested this version of uWebSockets.js, but not its makers' binary, so a node uses it only with QUORUMBOOK_SOCKETS=uws.
ENV QUORUMBOOK_SOCKETS=ws
ENV QUORUMBOOK_HOST=0.0.0.0 QUORUMBOOK_HTTP_PORT=8090 QUORUMBOOK_RAFT_PORT=7000 QUORUMBOOK_NODE_DATA=/var/lib/quorumbook
ENV QUORUMBOOK_WEB_ROOT=/opt/quorumbook/dist/web
EXPOSE 8090 7000 7000/udp
# With an agent of its own, the check never asks an outbound proxy.
HEALTHCHECK --interval=5s --timeout=3s --start-period=60s \
  CMD ["node", "-e", "http.get('http://127.0.0.1:8090/readyz',{agent:false},({statusCode})=>process.exit(statusCode===200?0:1))"]
CMD ["node", "bin/quorumbook.mjs", "game-node"]

FROM runtime AS auth-server
ENV QUORUMBOOK_HOST=0.0.0.0 QUORUMBOOK_AUTH_PORT=8081 QUORUMBOOK_AUTH_DATA=/var/lib/quorumbook \
    QUORUMBOOK_WEB_ROOT=/opt/quorumbook/dist/web
EXPOSE 8081
HEALTHCHECK --interval=5s --timeout=3s --start-period=30s \
  CMD ["node", "-e", "http.get('http://127.0.0.1:8081/readyz',{agent:false},({statusCode})=>process.exit(statusCode===200?0:1))"]
CMD ["node", "bin/quorumbook.mjs", "auth-server"]

# Makes the nodes' keys for compose.yaml. 1000 is the user `node`.
FROM debian:trixie-slim AS certificates
RUN apt-get update && apt-get install -y --no-install-recommends openssl
COPY LICENSE /opt/quorumbook/
COPY deploy/tls/issue-certificates.sh /opt/quorumbook/deploy/tls/
ENV OWNER=1000

FROM runtime AS cli
ENTRYPOINT ["node", "bin/quorumbook.mjs"]
