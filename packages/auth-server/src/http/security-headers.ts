// Security headers for browsers.
import helmet from "@fastify/helmet";
import type { Server } from "./fastify-types.ts";

/** @param hsts the value of Strict-Transport-Security */
export async function addSecurityHeaders(app: Server, hsts: string): Promise<void> {
  await app.register(helmet, {
    contentSecurityPolicy: {
      useDefaults: false,
      directives: {
        "default-src": ["'none'"],
        "script-src": ["'self'"],
        "style-src": ["'self'"],
        "img-src": ["'self'", "data:"],
        "font-src": ["'self'"],
        "manifest-src": ["'self'"],
        // 'self' takes in ws: and wss: of the same host and port (CSP 3, §6.7.2.8).
        "connect-src": ["'self'"],
        "base-uri": ["'none'"],
        "form-action": ["'self'"],
        "frame-ancestors": ["'none'"],
        "object-src": ["'none'"],
      },
    },
    // Sent below, and only over HTTPS.
    strictTransportSecurity: false,
    xFrameOptions: { action: "deny" },
  });
  app.addHook("onSend", async (request, reply) => {
    if (request.protocol === "https") reply.header("strict-transport-security", hsts);
  });
}
