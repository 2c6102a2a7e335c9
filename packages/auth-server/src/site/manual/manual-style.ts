/** The look of the served manual. The content policy allows styles only in a file. */
export const MANUAL_STYLE = `
:root { color-scheme: light dark; --ink: #14201b; --ground: #fff; --raised: #eef3f0; --line: #d8e0dc; --link: #0b6b50; }
@media (prefers-color-scheme: dark) {
  :root { --ink: #e7eeea; --ground: #0c1115; --raised: #1d262c; --line: #28333a; --link: #5fdcac; }
}
body { margin: 0; background: var(--ground); color: var(--ink); font: 1rem/1.6 system-ui, sans-serif; }
header, main, nav { padding: 12px max(16px, 50% - 24rem); overflow-wrap: break-word; }
header { display: flex; justify-content: space-between; gap: 16px; background: #0a4535; }
header a { color: #fff; font-weight: 600; text-decoration: none; }
main { padding-bottom: 64px; }
h1, h2, h3 { margin: 1.6em 0 0.5em; line-height: 1.25; scroll-margin-top: 16px; }
h1 { margin-top: 0.8em; }
main :target { color: var(--link); }
a { color: var(--link); text-underline-offset: 3px; }
img { max-width: 100%; }
code, pre { border-radius: 6px; background: var(--raised); font-family: ui-monospace, monospace; }
code { padding: 1px 4px; font-size: 0.875em; }
pre { padding: 12px; line-height: 1.45; }
pre code { padding: 0; }
pre, .table { overflow-x: auto; }
table { border-collapse: collapse; font-size: 0.9375rem; }
th, td { padding: 6px 12px 6px 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; }
td:last-child { min-width: 12em; }
nav { border-top: 1px solid var(--line); font-size: 0.9375rem; }
nav summary { padding: 8px 0; font-weight: 600; cursor: pointer; }
nav ul { margin: 0 0 8px; padding: 0; list-style: none; }
nav a { display: block; padding: 8px 16px; border-radius: 6px; line-height: 1.3; text-decoration: none; }
nav a:hover, nav a[aria-current] { background: var(--raised); }
nav a[aria-current] { color: var(--ink); font-weight: 600; }
/* A phone has the menu below the page, and a link to it in the header. A wide window has it at the side. */
@media (min-width: 64rem) {
  body { display: grid; grid-template: auto 1fr / 1fr 17rem minmax(0, 52rem) 1fr; }
  header { grid-column: 1 / -1; padding-inline: max(16px, 50% - 33.5rem); }
  header a + a { display: none; }
  main { grid-area: 2 / 3; padding-inline: 2rem; }
  nav { grid-area: 2 / 2; align-self: start; position: sticky; top: 0; box-sizing: border-box; max-height: 100vh; overflow-y: auto; padding: 32px 16px; border: 0; }
  nav summary, nav a { padding-block: 5px; }
}
@media print { nav { display: none; } }
`;
