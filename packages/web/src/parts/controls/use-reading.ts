import { useEffect } from "preact/hooks";
import { keepReading } from "../../page/client.ts";

/** Keeps what a component shows current while it is mounted: see `keepReading`. */
export function useReading(read: () => Promise<boolean>, inputs: readonly unknown[]): void {
  useEffect(() => keepReading(read), inputs);
}
