/** A bar that is filled to a share from 0 to 1. A figure next to it says the same. */
export function Meter({ share }: { share: number }) {
  return <i class="meter" style={{ "--part": `${Math.max(0, Math.min(1, share)) * 100}%` }} />;
}
