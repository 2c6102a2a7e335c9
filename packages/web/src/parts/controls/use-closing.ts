import { useEffect, useState } from "preact/hooks";
import { canVerify, commands, houseKey, wait } from "../../page/client.ts";
import type { DrawValues } from "../../virtual/draw-claim.ts";
import { checkClosing, type ClosingVerdict } from "../../stores/draw-check.ts";

/** Whether the house signed the history that went into a draw; null during the check. */
export function useClosing(closing: DrawValues["closing"] | undefined): ClosingVerdict | null {
  const [found, setFound] = useState<{ of: string; verdict: ClosingVerdict } | null>(null);
  const asked = closing ? `${closing.size} ${closing.root}` : "";
  useEffect(() => {
    if (!closing) return undefined;
    let isUnmounted = false;
    const check = async (): Promise<void> => {
      const verdict = await checkClosing(closing, commands, houseKey, { canVerify, wait });
      if (!isUnmounted) setFound({ of: asked, verdict });
    };
    void check();
    return () => {
      isUnmounted = true;
    };
  }, [asked]);
  // Never show the verdict on earlier values, not even for one frame.
  return found?.of === asked ? found.verdict : null;
}
