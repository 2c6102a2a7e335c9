// @module-tag feature
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readConfig as readAuthConfig } from "@quorumbook/auth-server";
import { readConfig as readNodeConfig } from "@quorumbook/node-server";
import { createBackupKey, unknownSettings } from "@quorumbook/server-kit";
import { describe, expect, it } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { projectRoot } from "@quorumbook/system/command";

type Environment = Record<string, string>;

const deploy = (path: string): string => readFileSync(join(projectRoot, "deploy", path), "utf8");

/** Placeholders for the secrets that an installation provides. */
const SECRETS: Environment = {
  QUORUMBOOK_CLUSTER_SECRET: "a secret of the cluster, long enough",
  QUORUMBOOK_ADMIN: "root.admin:keeper of a hundred books",
  MARIADB_PASSWORD: "secret",
  GRAFANA_PASSWORD: "secret",
};

/** What an operator may add to the secrets. */
const CHOSEN: Environment = {
  QUORUMBOOK_BACKUP_URL: "s3://books/ours",
  QUORUMBOOK_BACKUP_KEY: (await createBackupKey()).publicKey,
  AWS_ACCESS_KEY_ID: "id",
  AWS_SECRET_ACCESS_KEY: "secret",
  QUORUMBOOK_ORIGIN: "https://bets.example",
  QUORUMBOOK_SMTP_URL: "smtps://mail.example",
  QUORUMBOOK_MAIL_FROM: "book@bets.example",
  QUORUMBOOK_FEEDS: "openfootball:en.1",
};

/** The paths of images are not those of this machine. `npm run trial -- deployments` tests them. */
function here(env: Environment): Environment {
  return Object.fromEntries(Object.entries(env).filter(([, value]) => !/^\/(?:opt|etc)\//.test(value)));
}

/** `ENV` lines of a target of the Dockerfile. */
function imageEnv(target: string): Environment {
  const stage = deploy("docker/Dockerfile")
    .replaceAll("\\\n", " ")
    .split(/^FROM /m);
  const lines = stage.find((text) => text.includes(`AS ${target}\n`))?.match(/^ENV .+$/gm) ?? [];
  const pairs = lines.flatMap((line) => [...line.matchAll(/(\w+)=(\S+)/g)]);
  return Object.fromEntries(pairs.map(([, name = "", value = ""]) => [name, value]));
}

it("keeps every file of settings that Git ignores out of an image's build", () => {
  const ignoredBy = (file: string): string[] =>
    readFileSync(join(projectRoot, file), "utf8")
      .split("\n")
      .filter((line) => line.startsWith("quorumbook.env"));
  expect(ignoredBy(".dockerignore")).toEqual(ignoredBy(".gitignore"));
});

describe("deploy/docker", () => {
  interface Service {
    readonly image?: string;
    readonly build?: { readonly target: string };
    readonly environment?: Environment;
    readonly volumes?: readonly string[];
    readonly networks: readonly string[] | object;
    readonly ports?: readonly string[];
  }
  const asked: string[] = [];
  const optional: string[] = [];
  const text = deploy("docker/compose.yaml")
    .replaceAll(/"?\$\{(\w+):-\}"?/g, (_, name: string) => {
      optional.push(name);
      return JSON.stringify(CHOSEN[name] ?? "");
    })
    .replaceAll(/\$\{(\w+):-([^}]+)\}/g, (_, name: string, standard: string) => {
      optional.push(name);
      return standard;
    })
    .replaceAll(/\$\{(\w+):\?[^}]*\}/g, (_, name: string) => {
      asked.push(name);
      return SECRETS[name] ?? "";
    });
  const { services } = parse(text, { merge: true }) as { services: Readonly<Record<string, Service>> };
  const envOf = (service: Service): Environment => ({
    ...imageEnv(service.build?.target ?? ""),
    ...service.environment,
  });

  it("gives each game node settings that it starts with, and the same peers", () => {
    const configs = Object.values(services)
      .filter(({ build }) => build?.target === "game-node")
      .map((service) => readNodeConfig(here(envOf(service))));
    expect(configs.map(({ nodeId }) => nodeId)).toEqual(["node1", "node2", "node3"]);
    for (const { nodeId, peers, raftPort, httpPort, peerUrls } of configs) {
      expect(peers.get(nodeId)).toBe(`${nodeId}:${raftPort}`);
      expect(peerUrls.get(nodeId)?.host).toBe(`${nodeId}:${httpPort}`);
      expect([...peers.keys()]).toEqual(configs.map((config) => config.nodeId));
    }
  });

  it("gives auth-server settings that it starts with, on the database of the compose file", () => {
    const { databaseUrl, port } = readAuthConfig(here(envOf(services["auth"] as Service)));
    expect(databaseUrl?.host).toBe("mariadb:3306");
    expect(services["nginx"]?.environment?.["QUORUMBOOK_AUTH_SERVER"]).toBe(`auth:${port}`);
  });

  it("has Prometheus ask each node and auth-server at the ports that they have", () => {
    const { scrape_configs: jobs } = parse(deploy("docker/prometheus.yml")) as {
      scrape_configs: readonly { static_configs: readonly { targets: readonly string[] }[] }[];
    };
    const asked = jobs.flatMap(({ static_configs }) => static_configs.flatMap(({ targets }) => targets));
    const nodes = ["node1", "node2", "node3"].map(
      (name) => `${name}:${readNodeConfig(here(envOf(services[name] as Service))).httpPort}`,
    );
    const auth = `auth:${readAuthConfig(here(envOf(services["auth"] as Service))).port}`;
    expect(asked).toEqual([...nodes, auth]);
  });

  it("makes the servers trust nginx, and the nodes fetch revoked tokens", () => {
    for (const [name, { build, environment }] of Object.entries(services)) {
      if (build === undefined || name === "certificates" || name === "feeds") continue;
      expect(environment?.["QUORUMBOOK_TRUSTED_PROXIES"], name).toBe("172.30.0.10");
      if (build.target === "game-node")
        expect(environment?.["QUORUMBOOK_AUTH_URLS"]).toBe("http://auth:8081");
    }
  });

  it("has a way out for backup, mail and feeds, whose settings the example names", () => {
    expect(text).not.toContain("internal: true");
    expect(readNodeConfig(here(envOf(services["node2"] as Service))).backup?.place).toBeDefined();
    expect(readAuthConfig(here(envOf(services["auth"] as Service))).mail).toBeDefined();
    expect(services["feeds"]).toMatchObject({
      build: { target: "cli" },
      command: ["feed", "openfootball:en.1"],
    });
    for (const name of optional) expect(deploy("docker/secrets.env.example")).toContain(`\n#${name}=`);
    expect(Object.values(services).flatMap((service) => unknownSettings(envOf(service)))).toEqual([]);
  });

  it("publishes only nginx and Grafana, both on loopback", () => {
    const published = Object.entries(services).flatMap(([name, { ports = [] }]) =>
      ports.map((port) => `${name} ${port}`),
    );
    expect(published).toEqual(["nginx 127.0.0.1:8080:8080", "grafana 127.0.0.1:3000:3000"]);
  });

  it("mounts only existing files, and needs only the secrets of the example", () => {
    const mounted = Object.values(services)
      .flatMap(({ volumes = [] }) => volumes)
      .filter((volume) => volume.startsWith("."))
      .map((volume) => volume.split(":")[0] ?? "");
    expect(mounted.length).toBeGreaterThan(2);
    expect(mounted.filter((path) => !existsSync(join(projectRoot, "deploy/docker", path)))).toEqual([]);
    const example = [...deploy("docker/secrets.env.example").matchAll(/^(\w+)=/gm)].map(
      ([, name = ""]) => name,
    );
    expect([...new Set(asked)].toSorted()).toEqual(example.toSorted());
  });

  it("starts commands that the package has, and copies what they need", () => {
    const text = deploy("docker/Dockerfile");
    const started = [...text.matchAll(/^(?:CMD|ENTRYPOINT) \["node", "(bin\/[^"]+)"(?:, "([^"]+)")?\]/gm)];
    expect(started.map(([, , command]) => command)).toEqual(["game-node", "auth-server", undefined]);
    for (const [, file = ""] of started) expect(existsSync(join(projectRoot, file)), file).toBe(true);
    const { files } = JSON.parse(readFileSync(join(projectRoot, "package.json"), "utf8")) as {
      files: string[];
    };
    const copied = [...text.matchAll(/^COPY --from=build \/build\/(\w+) /gm)].map(([, folder]) => folder);
    // An image needs no deployments or examples. It has the manual, which auth-server serves.
    expect(copied).toEqual(files.filter((name) => !/^!|deploy|packages|CHANGELOG|examples/.test(name)));
  });
});

it.each([
  ["container/kubernetes.yaml", "/api/ready/node"],
  ["kubernetes/quorumbook.yaml", "/readyz"],
])("%s lets only the disruption budget decide when a voter stops", (file, path) => {
  const all = parseAllDocuments(deploy(file)).map((one) => one.toJS() as { kind: string; spec: object });
  const specOf = (wanted: string) => all.find(({ kind }) => kind === wanted)?.spec;
  expect(specOf("StatefulSet")).toMatchObject({
    updateStrategy: { type: "OnDelete" },
    template: { spec: { containers: [{ readinessProbe: { httpGet: { path } } }] } },
  });
  expect(specOf("PodDisruptionBudget")).toMatchObject({ maxUnavailable: 1 });
  expect(specOf("PodDisruptionBudget")).not.toMatchObject({ unhealthyPodEvictionPolicy: "AlwaysAllow" });
});

it.each([
  ["container/kubernetes.yaml", 8101],
  ["kubernetes/quorumbook.yaml", 7000],
])("%s lets pulses through wherever it opens the Raft port", (file, port) => {
  type Policy = { kind: string; spec: { ingress: { ports: { port: number; protocol?: string }[] }[] } };
  const protocols = parseAllDocuments(deploy(file))
    .map((one) => one.toJS() as Policy)
    .flatMap(({ kind, spec }) => (kind === "NetworkPolicy" ? spec.ingress : []))
    .map(({ ports }) => ports.filter((one) => one.port === port).map(({ protocol = "TCP" }) => protocol));
  expect(protocols.filter(({ length }) => length > 0)).toEqual([["TCP", "UDP"]]);
});

describe("deploy/kubernetes", () => {
  interface Variable {
    readonly name: string;
    readonly value?: string;
    readonly valueFrom?: {
      readonly secretKeyRef?: { readonly key: string };
      readonly fieldRef?: { readonly fieldPath: string };
    };
  }
  interface Resource {
    readonly kind: string;
    readonly metadata: { readonly name: string; readonly namespace: string };
    readonly spec: {
      readonly replicas?: number;
      readonly serviceName?: string;
      readonly template?: {
        readonly spec: {
          readonly containers: readonly { readonly name: string; readonly env: readonly Variable[] }[];
        };
      };
    };
  }
  const text = deploy("kubernetes/quorumbook.yaml");
  const documents = parseAllDocuments(text);
  const resources = documents.map((document) => document.toJS() as Resource);
  const secrets: Environment = {
    "cluster-secret": SECRETS["QUORUMBOOK_CLUSTER_SECRET"] ?? "",
    "database-url": "mysql://a:b@c:3306/d",
    admin: SECRETS["QUORUMBOOK_ADMIN"] ?? "",
  };

  function envOf(kind: string, name: string, pod: string): Environment {
    const found = resources.find((one) => one.kind === kind && one.metadata.name === name);
    const [container] = found?.spec.template?.spec.containers ?? [];
    return Object.fromEntries(
      (container?.env ?? []).map(({ name: variable, value, valueFrom }) => [
        variable,
        value ?? (valueFrom?.fieldRef ? pod : (secrets[valueFrom?.secretKeyRef?.key ?? ""] ?? "")),
      ]),
    );
  }

  it("is YAML without errors, all in one namespace", () => {
    expect(documents.flatMap(({ errors, warnings }) => [...errors, ...warnings])).toEqual([]);
    expect(new Set(resources.map(({ metadata }) => metadata.namespace))).toEqual(new Set(["quorumbook"]));
  });

  it("names every pod of the StatefulSet as a peer, at the address that it has", () => {
    const set = resources.find(
      ({ kind, metadata }) => kind === "StatefulSet" && metadata.name === "quorumbook-node",
    );
    const pods = Array.from({ length: set?.spec.replicas ?? 0 }, (_, at) => `quorumbook-node-${at}`);
    expect(pods).toHaveLength(3);
    for (const pod of pods) {
      const config = readNodeConfig(here(envOf("StatefulSet", "quorumbook-node", pod)));
      expect(config.peers.get(pod)).toBe(`${pod}.${set?.spec.serviceName}:${config.raftPort}`);
      expect([...config.peers.keys()]).toEqual(pods);
    }
  });

  it("gives auth-server settings that it starts with", () => {
    const { port } = readAuthConfig(envOf("StatefulSet", "auth-server", "auth-server-0"));
    expect(envOf("Deployment", "nginx", "nginx")["QUORUMBOOK_AUTH_SERVER"]).toBe(`auth-server:${port}`);
  });

  it("trusts no forwarded address until the operator has named the proxies", () => {
    expect(text.replaceAll(/^#.*/gm, "")).not.toMatch(/set_real_ip_from|\d\/\d+|::\//);
    expect(text.match(/TRUSTED_PROXIES.*/g)).toEqual(
      Array(2).fill("TRUSTED_PROXIES, valueFrom: { configMapKeyRef: { name: proxies, key: nginx } } }"),
    );
    expect(resources.map(({ kind }) => kind)).not.toContain("ConfigMap");
  });

  it("reads the secrets that its own instructions make, and no others", () => {
    const made = [...text.matchAll(/--from-literal=([\w-]+)=/g)].map(([, key = ""]) => key);
    const used = [...text.matchAll(/(?:KeyRef: \{ name: \w+,|items: \[\{) key: ([\w-]+)[ ,]/g)].map(
      ([, key = ""]) => key,
    );
    expect(new Set(used)).toEqual(new Set(made));
  });
});

it.each(["kubernetes/quorumbook.yaml", "container/kubernetes.yaml"])(
  "every pod of %s passes the Pod Security level restricted",
  (file) => {
    const pods = parseAllDocuments(deploy(file)).flatMap(
      (document) => document.toJS().spec?.template?.spec ?? [],
    );
    expect(pods).not.toEqual([]);
    for (const pod of pods) {
      expect(JSON.stringify(pod)).not.toMatch(
        /"(?:host[A-Z]\w+|privileged|sysctls|procMount|add)":|"runAsUser":0/,
      );
      for (const volume of pod.volumes ?? [])
        expect(["configMap", "emptyDir", "secret", "persistentVolumeClaim"]).toContain(
          Object.keys(volume).find((field) => field !== "name"),
        );
      for (const { name, securityContext } of [...(pod.initContainers ?? []), ...pod.containers])
        expect({ ...pod.securityContext, ...securityContext }, name).toMatchObject({
          runAsNonRoot: true,
          seccompProfile: { type: "RuntimeDefault" },
          allowPrivilegeEscalation: false,
          capabilities: { drop: ["ALL"] },
        });
    }
  },
);

it("gives each figure of the dashboard its own colours, since Grafana's are green below 80 and red from there", () => {
  interface Defaults {
    readonly color: { readonly fixedColor?: string };
    readonly thresholds: { readonly steps: { readonly color: string; readonly value: number | null }[] };
  }
  const { panels } = JSON.parse(deploy("grafana/quorumbook.json")) as {
    panels: { type: string; title: string; fieldConfig: { defaults: Defaults } }[];
  };
  const coloursOf = (values: Record<string, number>) =>
    panels
      .filter(({ type }) => type === "stat")
      .map(({ title, fieldConfig: { defaults } }) =>
        title in values
          ? defaults.thresholds.steps.findLast(({ value }) => value === null || values[title]! >= value)
              ?.color
          : defaults.color.fixedColor,
      );
  const well = { Problems: 0, "Nodes ready": 1, Leader: 1, "Outcome unknown a minute": 0, House: 1_000_000 };
  const unwell = { Problems: 1, "Nodes ready": 1 / 3, Leader: 0, "Outcome unknown a minute": 60, House: -1 };
  expect(coloursOf(well)).toEqual(["green", "green", "green", "text", "green", "text", "green"]);
  expect(coloursOf(unwell)).toEqual(["red", "red", "red", "text", "red", "text", "red"]);
});

describe("deploy/systemd", () => {
  it.each([
    ["quorumbook-node@.service", "game-node"],
    ["quorumbook-auth.service", "auth-server"],
  ])("%s starts an existing program, and does not restart after an invalid setting", (unit, program) => {
    const text = deploy(`systemd/${unit}`);
    expect(text).toContain(` bin/quorumbook.mjs ${program}\n`);
    expect(existsSync(join(projectRoot, "bin/quorumbook.mjs"))).toBe(true);
    // To listen on 0.0.0.0, fastify lists the machine's interfaces.
    expect(text).toMatch(/^RestrictAddressFamilies=.*AF_NETLINK/m);
    expect(text).toMatch(/^RestartPreventExitStatus=.*\b78\b/m);
  });
});
