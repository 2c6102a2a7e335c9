import { newFolder } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import { portsFrom } from "../../src/config/ports.ts";
import { readSettings } from "../../src/config/settings.ts";
import { DataFolder } from "../../src/data-folder/data-folder.ts";
import { programs } from "../../src/processes/programs.ts";
import { youngGenerationFlags } from "../../src/processes/young-generation.ts";
import { planProcesses } from "../../src/supervisor/process-plan.ts";

it.each([
  ["gateway", undefined, "ws"],
  ["gateway", "auto", "ws"],
  ["gateway", "uws", "uws"],
  ["nginx", "auto", "auto"],
] as const)("behind the %s, the sockets %s are %s for a node", (entryPoint, wanted, given) => {
  const env = { QUORUMBOOK_DATA: newFolder(), QUORUMBOOK_SOCKETS: wanted };
  const settings = { ...readSettings(env, { demo: false }), entryPoint };
  const folder = DataFolder.open(settings.dataDir, {
    nodes: 1,
    nodesDefault: 1,
    log: settings.log,
    fresh: false,
  });
  onTestFinished(() => folder.release());
  const { nodes } = planProcesses(settings, folder.marker, portsFrom(settings.port), programs, env);
  expect(nodes.map((node) => node.env["QUORUMBOOK_SOCKETS"])).toEqual([given]);
});

it.each([
  [undefined, youngGenerationFlags("part", { env: {} })],
  ["--max-semi-space-size=64", []],
])("with NODE_OPTIONS=%s, a node, the gateway and the auth server get the flags %j", (options, flags) => {
  const env = { QUORUMBOOK_DATA: newFolder(), NODE_OPTIONS: options };
  const settings = readSettings(env, { demo: false });
  const folder = DataFolder.open(settings.dataDir, {
    nodes: 3,
    nodesDefault: 3,
    log: settings.log,
    fresh: false,
  });
  onTestFinished(() => folder.release());
  const plan = planProcesses(settings, folder.marker, portsFrom(settings.port), programs, env);
  const sizes = [...plan.nodes, plan.gateway, plan.auth].map((spec) =>
    spec?.args.filter((arg) => arg.includes("semi-space")),
  );
  expect(sizes).toEqual([flags, flags, flags, flags, flags]);
});
