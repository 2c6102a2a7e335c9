import { expect, test } from "vitest";
import { blocksOf, splitAtLinks } from "../../src/text/page-text.ts";

test("a page has headings, lists and paragraphs", () => {
  expect(blocksOf("# Shop\r\n#1 High St\n-5 °C\n\nOpen:\n- Mon\n• Tue")).toEqual([
    { kind: "heading", lines: ["Shop"] },
    { kind: "paragraph", lines: ["#1 High St", "-5 °C"] },
    { kind: "paragraph", lines: ["Open:"] },
    { kind: "list", lines: ["Mon", "Tue"] },
  ]);
});

test("only an https address becomes a link", () => {
  expect(splitAtLinks("javascript:go() (https://a.example/b?c).")).toEqual([
    "javascript:go() (",
    "https://a.example/b?c",
    ").",
  ]);
});
