// A client reaches a server through the gateway, so the description has what the gateway adds.
import { mapOperations, type OpenApiDocument } from "./with-names.ts";

const WORDS = { type: "string" };

/**
 * JSON Schema ignores the rules about fields for a string. They are for openapi-typescript, which puts the types of all
 * errors into one union: a plain string in it would stop every program from compiling that reads an error's `code`.
 */
const TEXT = {
  "text/plain": {
    schema: {
      type: "string",
      allOf: [
        {
          required: ["type", "title", "status", "detail", "code"],
          properties: {
            type: WORDS,
            title: WORDS,
            status: { type: "integer", format: "int64" },
            detail: WORDS,
            code: { enum: ["OtherProblem"] },
          },
        },
      ],
    },
  },
};

const UNKNOWN =
  "The body is plain text. The request may have taken effect, so retry it only if its route allows that";
const RESPONSES = {
  502: ["BadGateway", `The gateway got no final response from the server. ${UNKNOWN}`],
  504: ["GatewayTimeout", `The server did not respond to the gateway in time. ${UNKNOWN}`],
} as const;

/** Adds the gateway's address, its two errors that are not JSON, and an empty `security` to the routes that need no token. */
export function withGateway(document: OpenApiDocument): OpenApiDocument & { readonly servers: object[] } {
  const {
    paths,
    components = {},
    ...head
  } = mapOperations(document, (operation) => {
    const responses = { ...operation.responses };
    for (const [status, [name]] of Object.entries(RESPONSES)) {
      const own = responses[status];
      responses[status] =
        own === undefined
          ? { $ref: `#/components/responses/${name}` }
          : { ...own, content: { ...(own["content"] as object), ...TEXT } };
    }
    return { ...operation, security: operation.security ?? [], responses };
  });
  const added = Object.values(RESPONSES).map(
    ([name, description]) => [name, { description, content: TEXT }] as const,
  );
  return {
    ...head,
    servers: [{ url: "/", description: "The book that serves this description" }],
    paths,
    components: {
      ...components,
      responses: { ...(components["responses"] as object | undefined), ...Object.fromEntries(added) },
    },
  };
}
