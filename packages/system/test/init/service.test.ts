// @module-tag linux
import { expect, it } from "vitest";
import { serviceCommand } from "../../src/start/service-command.ts";

it("quorumbook service prints a unit for this folder, which may use port 443 if there is a domain", () => {
  const unitOf = (env: NodeJS.ProcessEnv): string => {
    let text = "";
    serviceCommand(["--user", "book"], env, (more) => (text += more));
    return text;
  };
  const unit = unitOf({ QUORUMBOOK_DOMAIN: "bets.example", QUORUMBOOK_DATA: "/srv/100% sure" });
  expect(unit).toMatch(
    /^User=book\nWorkingDirectory=\/.*\n.*"QUORUMBOOK_DATA=\/srv\/100%% sure"\nExecStart=.* start$/m,
  );
  expect([unit, unitOf({})].map((text) => text.includes("CAP_NET_BIND_SERVICE"))).toEqual([true, false]);
});
