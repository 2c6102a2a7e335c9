// The little structure that an owner's page can have. The result is data, so nothing typed ever becomes HTML.

export interface Block {
  readonly kind: "heading" | "list" | "paragraph";
  readonly lines: string[];
}

/** An empty line ends a paragraph. `# ` begins a heading, and `- ` an item of a list. */
export function blocksOf(text: string): Block[] {
  const blocks: Block[] = [];
  let open: Block | undefined;
  for (const line of text.split("\n").map((typed) => typed.trim())) {
    const [sign = ""] = /^(?:#+|[-*•])\s+/.exec(line) ?? [];
    const kind = sign === "" ? "paragraph" : sign.startsWith("#") ? "heading" : "list";
    if (line === "") open = undefined;
    else if (open?.kind === kind && kind !== "heading") open.lines.push(line.slice(sign.length));
    else {
      open = { kind, lines: [line.slice(sign.length)] };
      blocks.push(open);
    }
  }
  return blocks;
}

/** Every second part is an https address, without the punctuation after it. */
export function splitAtLinks(text: string): string[] {
  return text.split(/(https:\/\/[^\s<>"]*[^\s<>".,;:!?)'”])/);
}

/** Proposes the address of a page: "Über uns" becomes `uber-uns`. */
export function slugOf(title: string): string {
  const plain = title.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().replaceAll("ß", "ss");
  return (plain.match(/[a-z0-9]+/g) ?? []).join("-").slice(0, 64);
}
