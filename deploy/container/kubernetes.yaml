# A cluster of three machines. docs/operate/containers.md has the commands.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: book }
spec:
  serviceName: book-members
  replicas: 3
  # They start together, because none becomes ready without a majority.
  podManagementPolicy: Parallel
  # A rolling update ignores the disruption budget, and would stop a second voter while one is down. Evict the pods instead.
  updateStrategy: { type: OnDelete }
  selector: { matchLabels: { app: book } }
  template:
    metadata: { labels: { app: book } }
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: book } } }
      securityContext: { runAsNonRoot: true, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: quorumbook
          # Name the image in your own registry here.
          image: registry.example/quorumbook
          envFrom: [{ secretRef: { name: book } }]
          env:
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            # A pod finds its own full name in /etc/hosts, before DNS has it.
            - { name: ZONE, value: "book-members.$(NAMESPACE).svc.cluster.local" }
            - { name: QUORUMBOOK_ADDRESS, value: "$(POD).$(ZONE)" }
            - { name: QUORUMBOOK_MACHINES, value: "book-0.$(ZONE),book-1.$(ZONE),book-2.$(ZONE)" }
            - { name: QUORUMBOOK_KEEP_CONTAINER, value: "1" }
            # A pod does not start without this key. All visitors would share the address of your Ingress.
            - name: QUORUMBOOK_GATEWAY_BALANCERS
              valueFrom: { secretKeyRef: { name: book, key: QUORUMBOOK_GATEWAY_BALANCERS } }
          ports: [{ name: http, containerPort: 8080 }]
          # There is no liveness probe, because a pod that waits for its cluster gains nothing from a restart.
          # The disruption budget counts ready pods, so this asks about the pod's own node.
          readinessProbe: { httpGet: { path: /api/ready/node, port: 8080 }, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 2 }
          resources:
            requests: { cpu: "1", memory: 1Gi }
            limits: { memory: 3Gi }
          securityContext:
            { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorumbook }
            - { name: tmp, mountPath: /tmp }
            - { name: database, mountPath: /etc/quorumbook/database, readOnly: true }
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: database, configMap: { name: book-database, optional: true } }
  volumeClaimTemplates:
    - metadata: { name: data }
      # docs/operate/sizing.md says how long this lasts.
      spec: { accessModes: [ReadWriteOncePod], resources: { requests: { storage: 50Gi } } }
---
# The machines find each other by these names, also before they are ready.
apiVersion: v1
kind: Service
metadata: { name: book-members }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: book }
  ports:
    - { name: join, port: 8100 }
    - { name: raft, port: 8101 }
    - { name: pulses, port: 8101, protocol: UDP }
---
# Your Ingress ends TLS, and sends the customers here.
apiVersion: v1
kind: Service
metadata: { name: book }
spec:
  selector: { app: book }
  ports: [{ name: http, port: 8080 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: book }
spec:
  maxUnavailable: 1
  # A pod that is not ready may still vote, so AlwaysAllow could cost the majority.
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector: { matchLabels: { app: book } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: book }
spec:
  podSelector: { matchLabels: { app: book } }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 8080 }]
    - from: [{ podSelector: { matchLabels: { app: book } } }]
      ports: [{ port: 8100 }, { port: 8101 }, { port: 8101, protocol: UDP }]
