// Replaces Node's own modules beneath the product.
import { syncBuiltinESMExports } from "node:module";
import "./time.ts";
import "./chance.ts";
import "./thread-pool.ts";
import "./async-files.ts";
import "./tls.ts";
import "./http.ts";
import "./programs.ts";
import "./threads.ts";

syncBuiltinESMExports();
