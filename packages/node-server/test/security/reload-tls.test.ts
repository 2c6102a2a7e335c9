import { expect, it, vi } from "vitest";
import { tlsReloader } from "../../src/security/reload-tls.ts";

it("applies changed TLS files once, and survives files that cannot be used", () => {
  const logger = { info: vi.fn<() => void>(), error: vi.fn<() => void>() };
  const applied: string[] = [];
  let onDisk = "old";
  const apply = ({ cert }: { cert: string }): void => {
    if (cert === "half") throw new Error("the key does not match");
    applied.push(cert);
  };
  const reload = tlsReloader({ cert: onDisk }, () => ({ cert: onDisk }), apply, logger);
  for (onDisk of ["old", "half", "new", "new"]) reload();
  expect(applied).toEqual(["new"]);
  expect(logger.error).toHaveBeenCalledOnce();
});
