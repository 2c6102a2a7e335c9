// Turns the pods of a manifest into containers, as a kubelet does.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseAllDocuments } from "yaml";
import { runProgram } from "../system/run-program.ts";
import { bookImage, deployText, nginxImage, ownImage } from "./images.ts";
import type { Container, Environment, Mount, Site } from "./site.ts";

interface Variable {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: {
    readonly secretKeyRef?: { readonly name: string; readonly key: string };
    readonly configMapKeyRef?: { readonly name: string; readonly key: string };
    readonly fieldRef?: { readonly fieldPath: string };
  };
}

interface Pod {
  readonly securityContext?: { readonly runAsUser?: number; readonly fsGroup?: number };
  readonly containers: readonly [
    {
      readonly image: string;
      readonly envFrom?: readonly { readonly secretRef: { readonly name: string } }[];
      readonly env: readonly Variable[];
      readonly volumeMounts: readonly {
        name: string;
        mountPath: string;
        subPath?: string;
        readOnly?: boolean;
      }[];
    },
  ];
  readonly volumes: readonly {
    name: string;
    secret?: { secretName: string };
    configMap?: { name: string };
  }[];
}

interface Resource {
  readonly metadata: { readonly name: string };
  readonly spec?: { readonly template?: { readonly spec: Pod } };
}

/** Secrets and config maps are folders under `objects`, with one file a key. */
export class Kubelet {
  readonly #site: Site;
  readonly #pods = new Map<string, Pod>();

  constructor(site: Site, manifest: string) {
    this.#site = site;
    for (const document of parseAllDocuments(deployText(manifest))) {
      const { metadata, spec } = document.toJS() as Resource;
      if (spec?.template !== undefined) this.#pods.set(metadata.name, spec.template.spec);
    }
  }

  /** @param podName as `auth-server-0` */
  async containerOf(podName: string): Promise<Container> {
    const pod = this.#pods.get(podName.replace(/-\d+$/, ""));
    assert(pod !== undefined, `the manifest has no ${podName}`);
    const [{ image, env: variables, envFrom = [] }] = pod.containers;
    const ofSecrets = envFrom.flatMap(({ secretRef: { name } }) =>
      readdirSync(this.#site.folder(`objects/${name}`)).map((key) => ({
        name: key,
        valueFrom: { secretKeyRef: { name, key } },
      })),
    );
    const env = this.#environment(podName, [...ofSecrets, ...variables]);
    const mounts = await this.#mount(podName, pod);
    if (image.includes("nginx")) return nginxImage(this.#site, image, env, mounts);
    if (image.endsWith("/quorumbook")) return bookImage(this.#site, env, mounts);
    const container = ownImage(image.replace("quorumbook/", ""), env, mounts);
    return { ...container, uid: pod.securityContext?.runAsUser ?? container.uid };
  }

  #environment(podName: string, variables: readonly Variable[]): Environment {
    const env: Record<string, string> = {};
    const fields: Environment = { "metadata.name": podName, "metadata.namespace": "default" };
    for (const { name, value: given, valueFrom: { fieldRef, ...refs } = {} } of variables) {
      const secret = refs.secretKeyRef ?? refs.configMapKeyRef;
      const value = given ?? fields[fieldRef?.fieldPath ?? ""] ?? "";
      env[name] = secret
        ? readFileSync(join(this.#site.folder("objects"), secret.name, secret.key), "utf8")
        : value.replaceAll(/\$\((\w+)\)/g, (whole, earlier: string) => env[earlier] ?? whole);
    }
    return env;
  }

  /** With `fsGroup`, every mount opens all files to that group. */
  async #mount(podName: string, { containers, volumes, securityContext }: Pod): Promise<Mount[]> {
    const mounts: Mount[] = [];
    for (const { name, mountPath, subPath = "", readOnly = false } of containers[0].volumeMounts) {
      const volume = volumes.find((one) => one.name === name);
      const object = volume?.secret?.secretName ?? volume?.configMap?.name;
      const folder = this.#site.folder(
        object === undefined ? `volumes/${podName}/${name}` : `objects/${object}`,
      );
      if (securityContext?.fsGroup !== undefined) {
        await runProgram("chgrp", "-R", String(securityContext.fsGroup), folder);
        await runProgram("chmod", "-R", readOnly ? "g+rX" : "g+rwX", folder);
        await runProgram("find", folder, "-type", "d", "-exec", "chmod", "g+s", "{}", "+");
      }
      mounts.push({ from: join(folder, subPath), to: mountPath, readOnly });
    }
    return mounts;
  }
}
