import { expect, test, vi } from "vitest";
import { newKey } from "@quorumbook/client";

test("a valid key is created on insecure pages too", () => {
  vi.spyOn(crypto, "randomUUID").mockImplementation(() => {
    throw new TypeError("crypto.randomUUID is not a function");
  });
  const keys = new Set(Array.from({ length: 100 }, newKey));
  expect(keys.size).toBe(100);
  for (const key of keys) expect(key).toMatch(/^[\w-]{8,64}$/);
});
