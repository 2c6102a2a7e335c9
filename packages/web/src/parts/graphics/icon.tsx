import { type IconName, ICONS } from "./icons.ts";

/** A small picture next to a word. Screen readers skip it. @param place its corner, within another SVG */
export function Icon({ name, place }: { name: IconName; place?: { x: number; y: number } }) {
  const [line, filled] = ICONS[name];
  return (
    <svg
      class="icon"
      viewBox="0 0 24 24"
      aria-hidden="true"
      {...(place && { ...place, width: 18, height: 18 })}
    >
      <path d={line} />
      {filled && <path class="solid" d={filled} />}
    </svg>
  );
}
