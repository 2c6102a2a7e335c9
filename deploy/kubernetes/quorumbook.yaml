# Quorumbook on Kubernetes: three game nodes with a disk each, auth-server, nginx. Make the secrets first:
#
#   kubectl create namespace quorumbook
#   kubectl -n quorumbook create secret generic quorumbook \
#     --from-literal=cluster-secret="$(head -c 32 /dev/urandom | base64)" \
#     --from-literal=database-url='mysql://quorumbook:PASSWORD@mariadb.databases:3306/quorumbook?tls-ca=/etc/quorumbook/database/ca.crt' \
#     --from-literal=keys-secret="$(head -c 32 /dev/urandom | base64)" \
#     --from-literal=admin='NAME:PASSWORD'
#   kubectl -n quorumbook create configmap database --from-file=ca.crt=CERTIFICATE_OF_YOUR_DATABASE
#   sh deploy/tls/issue-certificates.sh ~/tls quorumbook-node-0 quorumbook-node-1 quorumbook-node-2
#   kubectl -n quorumbook create secret generic tls $(printf -- '--from-file=%s ' ~/tls/*.crt ~/tls/receipts.key ~/tls/quorumbook-*.key)
#   kubectl -n quorumbook create configmap nginx --from-file=deploy/nginx/quorumbook.conf.template
#   kubectl -n quorumbook create configmap proxies --from-literal=ingress='set_real_ip_from RANGE_OF_YOUR_INGRESS;' --from-literal=nginx=RANGE_OF_THE_PODS
#   kubectl apply -f deploy/kubernetes/quorumbook.yaml
#
# `proxies` says whose X-Forwarded-For is trusted, in ranges such as 10.244.7.0/28, and no pod starts without it.
# nginx trusts `ingress`, which takes one more statement for each balancer before it. The servers trust `nginx`, where nginx's pods run.
# For a database without a certificate for its name, end its URL with ?tls=off and leave its configmap out.
# Then let an Ingress end TLS, and send your host to the Service `nginx`.
#
# Raising `replicas` does not add a member: join it as in docs/operate/separate-programs.md. A node that lost its disk needs a new id.
apiVersion: v1
kind: Service
metadata: { name: quorumbook-node, namespace: quorumbook }
# DNS names by which the nodes find each other, also before they are ready.
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: quorumbook-node }
  ports:
    - { name: raft, port: 7000 }
    - { name: pulses, port: 7000, protocol: UDP }
    - { name: http, port: 8090 }
---
apiVersion: v1
kind: Service
metadata: { name: quorumbook-nodes, namespace: quorumbook }
# For nginx: only the nodes that are ready.
spec:
  selector: { app: quorumbook-node }
  ports: [{ name: http, port: 8090 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: quorumbook-node, namespace: quorumbook }
spec:
  serviceName: quorumbook-node
  replicas: 3
  # All at once: none becomes ready without a majority.
  podManagementPolicy: Parallel
  # A rolling update ignores the disruption budget, and would stop a second voter while one is down. Evict the pods instead.
  updateStrategy: { type: OnDelete }
  selector: { matchLabels: { app: quorumbook-node } }
  template:
    metadata:
      labels: { app: quorumbook-node }
      annotations: { prometheus.io/scrape: "true", prometheus.io/port: "8090" }
    spec:
      # SIGTERM hands leadership over and closes WebSockets with 1001.
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: quorumbook-node } } }
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: game-node
          image: quorumbook/game-node
          env:
            - { name: QUORUMBOOK_NODE_ID, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: QUORUMBOOK_CLUSTER_ID, value: book }
            - { name: QUORUMBOOK_CLUSTER_SECRET, valueFrom: { secretKeyRef: { name: quorumbook, key: cluster-secret } } }
            - name: QUORUMBOOK_PEERS
              value: >-
                quorumbook-node-0=quorumbook-node-0.quorumbook-node:7000,quorumbook-node-1=quorumbook-node-1.quorumbook-node:7000,quorumbook-node-2=quorumbook-node-2.quorumbook-node:7000
            - name: QUORUMBOOK_PEER_URLS
              value: >-
                quorumbook-node-0=http://quorumbook-node-0.quorumbook-node:8090,quorumbook-node-1=http://quorumbook-node-1.quorumbook-node:8090,quorumbook-node-2=http://quorumbook-node-2.quorumbook-node:8090
            - { name: QUORUMBOOK_AUTH_URLS, value: "http://auth-server:8081" }
            - { name: QUORUMBOOK_RAFT_TLS_CA, value: /etc/quorumbook/tls/ca.crt }
            - { name: QUORUMBOOK_RAFT_TLS_CERT, value: /etc/quorumbook/tls/$(QUORUMBOOK_NODE_ID).crt }
            - { name: QUORUMBOOK_RAFT_TLS_KEY, value: /etc/quorumbook/tls/$(QUORUMBOOK_NODE_ID).key }
            - { name: QUORUMBOOK_RECEIPT_KEY, value: /etc/quorumbook/tls/receipts.key }
            # Other pods share that range, and the network policies below keep them out.
            - { name: QUORUMBOOK_TRUSTED_PROXIES, valueFrom: { configMapKeyRef: { name: proxies, key: nginx } } }
            - { name: QUORUMBOOK_HOST, value: 0.0.0.0 }
            - { name: QUORUMBOOK_HTTP_PORT, value: "8090" }
            - { name: QUORUMBOOK_RAFT_PORT, value: "7000" }
            - { name: QUORUMBOOK_NODE_DATA, value: /var/lib/quorumbook }
          ports:
            - { name: http, containerPort: 8090 }
            - { name: raft, containerPort: 7000 }
            - { name: pulses, containerPort: 7000, protocol: UDP }
          # A long log may have to be replayed before it listens.
          startupProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 2, failureThreshold: 150 }
          livenessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 5, timeoutSeconds: 3, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /readyz, port: http }, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 1 }
          resources:
            requests: { cpu: "1", memory: 1Gi }
            limits: { memory: 3Gi }
          securityContext:
            { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorumbook }
            - { name: tmp, mountPath: /tmp }
            - { name: tls, mountPath: /etc/quorumbook/tls, readOnly: true }
      volumes:
        - { name: tmp, emptyDir: {} }
        # 288 is mode 0440.
        - { name: tls, secret: { secretName: tls, defaultMode: 288 } }
  volumeClaimTemplates:
    - metadata: { name: data }
      # At 100 000 bets a day, this lasts about seven years: see docs/operate/sizing.md.
      spec: { accessModes: [ReadWriteOncePod], resources: { requests: { storage: 50Gi } } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: quorumbook-node, namespace: quorumbook }
# One at a time: two of three are the majority.
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: quorumbook-node } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: quorumbook-node, namespace: quorumbook }
# Nodes trust X-Forwarded-For, so only nginx, other nodes and Prometheus may connect.
spec:
  podSelector: { matchLabels: { app: quorumbook-node } }
  policyTypes: [Ingress]
  ingress:
    - from: [{ podSelector: { matchLabels: { app: quorumbook-node } } }]
      ports: [{ port: 7000 }, { port: 7000, protocol: UDP }, { port: 8090 }]
    - { from: [{ podSelector: { matchLabels: { app: nginx } } }], ports: [{ port: 8090 }] }
    - { from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } } }], ports: [{ port: 8090 }] }
---
apiVersion: v1
kind: Service
metadata: { name: auth-server, namespace: quorumbook }
spec:
  selector: { app: auth-server }
  ports: [{ name: http, port: 8081 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: auth-server, namespace: quorumbook }
# With keys-secret the signing keys are in the database, and there may be more replicas. Without it, there must be one.
spec:
  serviceName: auth-server
  replicas: 1
  selector: { matchLabels: { app: auth-server } }
  template:
    metadata:
      labels: { app: auth-server }
      annotations: { prometheus.io/scrape: "true", prometheus.io/port: "8081" }
    spec:
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: auth-server
          image: quorumbook/auth-server
          env:
            - { name: DATABASE_URL, valueFrom: { secretKeyRef: { name: quorumbook, key: database-url } } }
            - name: QUORUMBOOK_KEYS_SECRET
              valueFrom: { secretKeyRef: { name: quorumbook, key: keys-secret, optional: true } }
            - { name: QUORUMBOOK_ADMIN, valueFrom: { secretKeyRef: { name: quorumbook, key: admin } } }
            - { name: QUORUMBOOK_HOST, value: 0.0.0.0 }
            - { name: QUORUMBOOK_AUTH_PORT, value: "8081" }
            - { name: QUORUMBOOK_BOOK_URL, value: "http://nginx" }
            - { name: QUORUMBOOK_AUTH_DATA, value: /var/lib/quorumbook }
            - { name: QUORUMBOOK_TRUSTED_PROXIES, valueFrom: { configMapKeyRef: { name: proxies, key: nginx } } }
          ports: [{ name: http, containerPort: 8081 }]
          startupProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 2, failureThreshold: 60 }
          livenessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 5, timeoutSeconds: 3, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /readyz, port: http }, periodSeconds: 2, timeoutSeconds: 2 }
          resources:
            requests: { cpu: 500m, memory: 256Mi }
            limits: { memory: 1Gi }
          securityContext:
            { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorumbook }
            - { name: tmp, mountPath: /tmp }
            - { name: database, mountPath: /etc/quorumbook/database, readOnly: true }
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: database, configMap: { name: database, optional: true } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOncePod], resources: { requests: { storage: 1Gi } } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: auth-server, namespace: quorumbook }
# auth-server trusts X-Forwarded-For too.
spec:
  podSelector: { matchLabels: { app: auth-server } }
  policyTypes: [Ingress]
  ingress:
    - { from: [{ podSelector: { matchLabels: { app: nginx } } }], ports: [{ port: 8081 }] }
    - { from: [{ podSelector: { matchLabels: { app: quorumbook-node } } }], ports: [{ port: 8081 }] }
    - { from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } } }], ports: [{ port: 8081 }] }
---
apiVersion: v1
kind: Service
metadata: { name: nginx, namespace: quorumbook }
spec:
  selector: { app: nginx }
  ports: [{ name: http, port: 80, targetPort: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: nginx, namespace: quorumbook }
spec:
  replicas: 2
  selector: { matchLabels: { app: nginx } }
  template:
    metadata:
      labels: { app: nginx }
    spec:
      automountServiceAccountToken: false
      # 101 is the image's user `nginx`.
      securityContext: { runAsNonRoot: true, runAsUser: 101, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: nginx
          image: nginxinc/nginx-unprivileged:stable
          env:
            # The image has its own server on this port, with a welcome page.
            - { name: QUORUMBOOK_LISTEN, value: 8080 default_server }
            - { name: QUORUMBOOK_AUTH_SERVER, value: "auth-server:8081" }
            # The service hands each connection to a ready node. It is listed three times, so that nginx retries.
            - name: QUORUMBOOK_NODE_SERVERS
              value: "server quorumbook-nodes:8090 max_fails=0; server quorumbook-nodes:8090 max_fails=0; server quorumbook-nodes:8090 max_fails=0;"
          ports: [{ name: http, containerPort: 8080 }]
          readinessProbe: { httpGet: { path: /api/cluster, port: http }, periodSeconds: 5, timeoutSeconds: 3 }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { memory: 256Mi }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: template, mountPath: /etc/nginx/templates, readOnly: true }
            - { name: proxies, mountPath: /etc/nginx/conf.d/balancers.conf, subPath: ingress, readOnly: true }
      volumes:
        - { name: template, configMap: { name: nginx } }
        - { name: proxies, configMap: { name: proxies, items: [{ key: ingress, path: ingress }] } }
