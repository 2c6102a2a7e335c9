import type { ComponentChildren } from "preact";

/** The logo and the name of the house. @param children stand next to the name, or below it on a phone */
export function Brand({ children }: { children?: ComponentChildren }) {
  return (
    <a class="brand" href="/">
      <svg viewBox="0 0 32 32" aria-hidden="true">
        <rect width="32" height="32" rx="8" fill="#fff" />
        <path
          d="M9.25 18v5M16 13v10M22.75 8.5V23"
          stroke="#0b6b50"
          stroke-width="4.5"
          stroke-linecap="round"
        />
      </svg>
      <span>
        <span class="cut" translate={false}>
          Quorumbook
        </span>{" "}
        {children}
      </span>
    </a>
  );
}
