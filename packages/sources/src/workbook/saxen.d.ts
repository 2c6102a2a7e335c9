// The part of this XML parser that is used. It comes without types.
declare module "saxen" {
  type Decode = (text: string) => string;

  export class Parser {
    on(event: "openTag", listener: (name: string, attributes: () => Record<string, string>) => void): void;
    on(event: "closeTag" | "cdata", listener: (text: string) => void): void;
    on(event: "text", listener: (text: string, decode: Decode) => void): void;
    /** @throws Error if the XML is not well-formed */
    parse(xml: string): void;
  }
  export const decode: Decode;
}
