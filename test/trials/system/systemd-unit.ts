// Reads the units of deploy/systemd as systemd does, as far as they use its syntax.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";

export class SystemdUnit {
  readonly #text: string;

  /**
   * @param name as `quorumbook-node@node1`
   * @param translate rewrites the unit's paths
   */
  constructor(name: string, translate = (text: string) => text) {
    const file = join(projectRoot, "deploy/systemd", `${name.replace(/@.*/, "@")}.service`);
    const text = readFileSync(file, "utf8");
    this.#text = translate(text.replaceAll("%i", name.split("@")[1] ?? ""));
  }

  /** The words of all lines with this directive. */
  words(directive: string): string[] {
    const lines = this.#text.split("\n").filter((line) => line.startsWith(`${directive}=`));
    return lines.flatMap((line) => line.slice(directive.length + 1).split(" "));
  }

  /** Files override `Environment=`, and later files override earlier ones. */
  environment(root = "/"): Record<string, string> {
    const lines = this.words("EnvironmentFile").flatMap((file) =>
      readFileSync(join(root, file), "utf8").trim().split("\n"),
    );
    return assignments([...this.words("Environment"), ...lines]);
  }
}

/** `NAME=value` texts as an object. */
export function assignments(texts: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    texts.map((text) => [text.slice(0, text.indexOf("=")), text.slice(text.indexOf("=") + 1)]),
  );
}
