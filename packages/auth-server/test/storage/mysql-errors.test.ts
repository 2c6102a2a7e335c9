import { expect, it } from "vitest";
import { toStoreError } from "../../src/storage/mysql-errors.ts";

it.each([
  ["EAI_AGAIN", -3001, "STORE_UNAVAILABLE"],
  ["ENOTFOUND", -3008, "STORE_UNAVAILABLE"],
  ["ER_UNKNOWN_COM_ERROR", 1047, "STORE_UNAVAILABLE"],
  ["ER_TOO_MANY_USER_CONNECTIONS", 1203, "STORE_UNAVAILABLE"],
  ["ER_USER_LIMIT_REACHED", 1226, "STORE_UNAVAILABLE"],
  ["ER_ACCESS_DENIED_ERROR", 1045, undefined],
  ["ER_PARSE_ERROR", 1064, undefined],
])("%s (%i) is %s", (code, errno, expected) => {
  expect(toStoreError(Object.assign(new Error(code), { code, errno, fatal: true }))?.code).toBe(expected);
});
