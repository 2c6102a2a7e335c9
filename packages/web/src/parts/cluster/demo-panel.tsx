import { useSignal } from "@preact/signals";
import { demo, notices } from "../../page/client.ts";
import { formatCount } from "../../text/number.ts";
import { strings } from "../../strings/staff.ts";
import { LatencyChart } from "../charts/latency-chart.tsx";
import { BusyButton } from "../controls/busy-button.tsx";
import { DemoStrip } from "../demo-banner/demo-strip.tsx";
import { Figures } from "../staff/panel.tsx";

/** The demonstration's strip. It follows the demonstration, if there is one, for the whole page. */
export function DemoRoom() {
  return (
    <div class="playground" hidden={demo.state.value === null}>
      <DemoStrip demo={demo} hasPicture={false} />
    </div>
  );
}

/** Live counters of the simulated bettors. Shown only if the system was started with `--demo`. */
export function DemoPanel() {
  const state = demo.state.value;
  const busy = useSignal(false);
  if (!state) return null;
  const words = strings.demo;
  const { load } = state;
  const toggle = async (): Promise<void> => {
    busy.value = true;
    if (!(await demo.setLoad(!load.running))) notices.show("bad", words.failed);
    busy.value = false;
  };
  return (
    <section class="panel demo" data-testid="demo">
      <div class="panel-head">
        <h2>{words.title}</h2>
        <BusyButton
          type="button"
          class="button small primary"
          isBusy={busy.value}
          onClick={() => void toggle()}
        >
          {load.running ? words.stop : words.start}
        </BusyButton>
      </div>
      <p class="quiet">{words.intro}</p>
      <Figures
        figures={[
          [words.acceptedPerSecond, formatCount(load.acceptedPerSecond)],
          [words.inFlight, formatCount(load.inFlight)],
          [words.unknown, `${formatCount(load.unknown)} → ${formatCount(load.resolved)}`],
        ]}
      />
      <LatencyChart />
    </section>
  );
}
