// With QUORUMBOOK_SCRAMBLE=1, the terminal and the page receive every `detail` and every reason in other letters, so code that
// decides by a sentence fails its tests. Each word gets a soft hyphen. The kit drops those from what is printed or shown,
// so a test that only checks that the text is shown still passes.
import { AsyncLocalStorage } from "node:async_hooks";
import { runInThisContext } from "node:vm";

export const IS_SCRAMBLED = process.env["QUORUMBOOK_SCRAMBLE"] === "1";

/** Runs in Node and in a browser. A single word in lower case is a code, and so is a name like `startsAt`. */
export const SCRAMBLE_SCRIPT = String.raw`{
  const { parse } = JSON;
  const scramble = (key, value) =>
    /^(detail|advice|reason|publicReason)$/.test(key) && typeof value === "string" && /^[A-Z]| /.test(value)
      ? value.replace(/(?<![\w\xad-])([A-Za-z])(?=[a-z]+\b)/g, "$1\xad")
      : value;
  Response.prototype.json = async function () {
    return parse(await this.text(), scramble);
  };
  if (typeof document === "object") {
    // A page also parses the messages of its socket.
    JSON.parse = (text, reviver = scramble) => parse(text, reviver);
    // Preact shows text in these two ways.
    const plain = (text) => String(text).replaceAll("\xad", "");
    document.createTextNode = (text) => new Text(plain(text));
    const data = Object.getOwnPropertyDescriptor(CharacterData.prototype, "data");
    Object.defineProperty(CharacterData.prototype, "data", { ...data, set(text) { data.set.call(this, plain(text)); } });
  }
}`;

/** The variables of a program, with the script among Node's options. */
export function withScrambling<Env extends Readonly<Record<string, string | undefined>>>(env: Env): Env {
  if (!IS_SCRAMBLED) return env;
  const flag = `--import=data:text/javascript,${encodeURIComponent(SCRAMBLE_SCRIPT)}`;
  return { ...env, NODE_OPTIONS: `${env["NODE_OPTIONS"] ?? ""} ${flag}` };
}

const inCommand = new AsyncLocalStorage<true>();

if (IS_SCRAMBLED) {
  const readJson = () => Reflect.get(Response.prototype, "json");
  const plain = readJson();
  runInThisContext(SCRAMBLE_SCRIPT);
  const scrambled = readJson();
  Reflect.set(Response.prototype, "json", function (this: Response) {
    return (inCommand.getStore() ? scrambled : plain).call(this);
  });
}

/** For a command that runs in the test's process. The test's own requests stay as they are. */
export function whileScrambled<Result>(command: () => Result): Result {
  return IS_SCRAMBLED ? inCommand.run(true, command) : command();
}

export function unscrambled(text: string): string {
  return IS_SCRAMBLED ? text.replaceAll("\xad", "") : text;
}
