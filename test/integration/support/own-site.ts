// A site's book as `init` sets it up, and the example site in front of it.
import { join } from "node:path";
import { QuorumbookClient } from "@quorumbook/client";
import { projectRoot } from "@quorumbook/system/command";
import { freePort, Program } from "@quorumbook/test-support";
import { newSystem } from "@quorumbook/test-support/system";

export async function startOwnSite(nodes: number) {
  const system = await newSystem({ settings: { QUORUMBOOK_NODES: String(nodes) } });
  const port = await freePort();
  const origin = `http://127.0.0.1:${port}`;
  await system.command(`init --kind site --origins ${origin} --coins gems --backup none --yes`.split(" "));
  const key = /qbk_\S+/.exec((await system.start()).out)![0];
  const database = join(system.folder, "site.db");
  const startSite = async (QUORUMBOOK_KEY = key): Promise<Program> => {
    const main = join(projectRoot, "examples/own-site/main.ts");
    const env = { PORT: String(port), QUORUMBOOK_URL: system.origin, QUORUMBOOK_KEY, SITE_DB: database };
    const site = new Program([process.execPath, "--conditions=@quorumbook/source", main], { env });
    await site.says("The site is at");
    return site;
  };
  return {
    system,
    origin,
    key,
    database,
    startSite,
    book: new QuorumbookClient({ url: system.origin, key }),
  };
}
