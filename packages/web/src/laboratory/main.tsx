// Starts the laboratory, and ties its player to the address bar and to the screen's frames.
import "../page/old-browsers.ts";
import "../styles/base.css";
import "../styles/buttons.css";
import { effect } from "@preact/signals";
import { render } from "preact";
import { Laboratory } from "./parts/laboratory.tsx";
import { Player } from "./player.ts";
import "./laboratory.css";

/** After a longer gap, such as in a hidden tab, the run goes on where it was. */
const FRAME_MS_MAX = 100;

const lessMotion = matchMedia("(prefers-reduced-motion: reduce)");
const player = new Player(() => lessMotion.matches);

player.open(location.hash.slice(1));
addEventListener("hashchange", () => {
  player.open(location.hash.slice(1));
  scrollTo(0, 0);
});
effect(() => history.replaceState(null, "", `#${player.address.value}`));

effect(() => {
  if (!player.isPlaying.value) return undefined;
  let before = performance.now();
  let request = requestAnimationFrame(function frame(now) {
    request = requestAnimationFrame(frame);
    player.pass(Math.min(Math.max(0, now - before), FRAME_MS_MAX));
    before = now;
  });
  return () => cancelAnimationFrame(request);
});

render(<Laboratory player={player} />, document.getElementById("laboratory") as HTMLElement);
