import { wrong } from "../check-arguments.ts";

const OPTIONS = ["machine", "command", "seed", "runs", "digest", "check", "codec", "version"];

/** An unknown option is a mistake, because a test with a misspelt `check` would pass. @throws TypeError */
export function checkOptions(given: unknown): void {
  if (typeof given !== "object" || given === null)
    throw wrong("the options", "one object, { machine, command }", given);
  const options = given as Record<string, unknown>;
  const unknown = Object.keys(options).find((name) => !OPTIONS.includes(name));
  if (unknown !== undefined)
    throw new TypeError(`simulateMachine has no option "${unknown}". It takes ${OPTIONS.join(", ")}`);
  const { machine, command, codec } = options;
  if (typeof machine !== "function")
    throw wrong("machine", "a function, such as () => new Counter()", machine);
  if (typeof command !== "function")
    throw wrong("command", "a function, such as (draw) => ({ add: draw.below(10) })", command);
  for (const name of ["digest", "check"]) {
    if (options[name] !== undefined && typeof options[name] !== "function")
      throw wrong(name, "a function that takes a machine", options[name]);
  }
  for (const [name, least] of Object.entries({ seed: 0, runs: 1, version: 1 })) {
    const value = options[name];
    if (value !== undefined && !(Number.isSafeInteger(value) && (value as number) >= least))
      throw wrong(name, `a whole number, ${least} or more`, value);
  }
  if (codec !== undefined) checkMethods("codec", codec, ["encode", "decode"]);
  const made: unknown = machine.call(options);
  checkMethods("the result of machine()", made, ["apply", "snapshot", "restore"]);
  if (made === machine.call(options))
    throw new TypeError("machine() must make a new machine at each call, but it returned the same one twice");
}

function checkMethods(name: string, value: unknown, methods: readonly string[]): void {
  const lacking = methods.find((method) => typeof Reflect.get(Object(value), method) !== "function");
  if (lacking !== undefined) throw wrong(name, `an object with the method ${lacking}`, value);
}
