import {
  ConfigError,
  optionalFrom,
  readFactor,
  readHost,
  readLogLevel,
  readProxies,
  required,
} from "@quorumbook/server-kit";
import { describe, expect, it } from "vitest";

describe("a setting", () => {
  it("that is empty counts as unset", () => {
    const optional = optionalFrom([["PORT", "80", "where to listen"]]);
    expect(optional({ PORT: "" }, "PORT")).toBe("80");
    expect(optional({ PORT: "81" }, "PORT")).toBe("81");
    expect(() => required({ PORT: "" }, "PORT")).toThrow("PORT: is required");
  });

  it("of proxies has addresses and networks", () => {
    expect(readProxies("PROXIES", "")).toEqual([]);
    expect(readProxies("PROXIES", "10.0.0.1, fd00::/8")).toEqual(["10.0.0.1", "fd00::/8"]);
  });

  it.each<[string, (variable: string, value: string) => unknown, string]>([
    ["host", readHost, "no host!"],
    ["factor", readFactor, "-1"],
    ["proxy", readProxies, "10.0.0.0/33"],
    ["level", readLogLevel, "loud"],
  ])("that is not a valid %s is refused with its name and value", (_what, read, value) => {
    const refused = () => read("SETTING", value);
    expect(refused).toThrow(ConfigError);
    expect(refused).toThrow(`SETTING: "${value}"`);
  });
});
