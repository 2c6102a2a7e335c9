import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ByteReader } from "../../src/kernel/base/bytes/byte-reader.ts";
import { ByteWriter } from "../../src/kernel/base/bytes/byte-writer.ts";

// The bytes of U+50C3 begin like a valid character of UTF-8.
const piece = fc.constantFrom("a", "b".repeat(300), "é", "\u50c3", "\ufeff", "\ufffd", "\ud83d", "\0");
const text = fc.array(piece, { maxLength: 4 }).map((pieces) => pieces.join(""));

test("short and long texts are read as they were written", async () => {
  await fc.assert(
    fc.property(fc.array(text), (texts) => {
      const writer = new ByteWriter();
      for (const each of texts) writer.text(each);
      expect(new ByteReader(writer.take()).texts()).toEqual(texts);
    }),
  );
});
