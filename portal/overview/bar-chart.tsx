import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import uPlot from "uplot";
import { formatMoney, getCurrencyDecimals } from "../language/format.ts";
import { locale } from "../language/language.ts";
import { useIsPrinting } from "../print/print.tsx";
import { Card } from "../ui/page.tsx";
import { t } from "./words.ts";

const HEIGHT = 190;
const COUNT_TICK_STEPS = [1, 10, 100, 1_000, 10_000].flatMap((power) => [
  power,
  2 * power,
  5 * power,
]);

interface Props {
  title: string;
  /** A caption that names the units of both axes, such as "Tickets per week". */
  unit: string;
  /** The heading of the table column that names the groups, such as "Month". */
  heading: string;
  /** The currency of the amounts. Without it, the amounts are counts. */
  currency?: string;
  /** One or two data series. `color` is the name of a CSS variable. */
  series: { name: string; color: string }[];
  /**
   * The groups of bars along the x axis. `amounts` has one value for each series (in minor units if it is money), and
   * `hrefs` links to the records behind these values.
   */
  groups: { name: string; tick: string; hrefs: string[]; amounts: number[] }[];
}

/**
 * A bar chart. A collapsible table below it offers the same numbers and links to users of keyboards and screen readers.
 */
export function BarChart(props: Props): VNode {
  const { title, heading, currency, series, groups } = props;
  const { route } = useLocation();
  const ref = useRef<HTMLDivElement>(null);
  const isPrinting = useIsPrinting();
  const hasBars = groups.some(({ amounts }) => amounts.some((amount) => amount > 0));
  useEffect(
    () => (ref.current ? drawChart(ref.current, props, route) : undefined),
    [JSON.stringify(props)],
  );
  return (
    <Card title={title}>
      <p class="small text-body-secondary mb-1">{props.unit}</p>
      {hasBars && (
        <div
          ref={ref}
          class="chart"
          style={{ height: `${HEIGHT}px` }}
          aria-hidden="true"
        />
      )}
      {hasBars && series.length > 1 && (
        <div class="d-flex justify-content-center gap-3 small">
          {series.map(({ name, color }) => (
            <span key={name}>
              <span class="chart-key" style={{ background: `var(${color})` }} />
              {name}
            </span>
          ))}
        </div>
      )}
      <details open={!hasBars || isPrinting}>
        <summary class="small text-body-secondary d-print-none py-1">{t.asTable}</summary>
        <table class="table table-sm small mb-0" aria-label={title}>
          <thead>
            <tr>
              <th scope="col">{heading}</th>
              {series.map(({ name }) => (
                <th key={name} scope="col" class="text-end">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {groups.map(({ name, hrefs, amounts }) => (
              <tr key={name}>
                <td>{currency ? <a href={hrefs[0] ?? ""}>{name}</a> : name}</td>
                {amounts.map((amount, index) => (
                  <td key={index} class="text-end">
                    {currency ? (
                      formatMoney(amount, currency)
                    ) : (
                      <a
                        class="d-block"
                        href={hrefs[index] ?? ""}
                        aria-label={`${series[index]?.name}, ${name}: ${amount}`}
                      >
                        {amount.toLocaleString(locale())}
                      </a>
                    )}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </details>
    </Card>
  );
}

/** Draws the chart into `container` with uPlot, and returns a function that removes the chart. */
function drawChart(
  container: HTMLElement,
  { currency, series, groups }: Props,
  navigate: (href: string) => void,
): () => void {
  const color = (name: string) => () =>
    getComputedStyle(container).getPropertyValue(name);
  const font = `12px ${getComputedStyle(container).fontFamily}`;
  const axis = { font, stroke: color("--bs-body-color"), ticks: { show: false } };
  const compactFormat = new Intl.NumberFormat(locale(), {
    notation: "compact",
    maximumFractionDigits: 2,
  });
  const xPositions = groups.map((_, index) => index);
  const unit = currency ? 10 ** getCurrencyDecimals(currency) : 1;
  const plot = new uPlot(
    {
      width: container.clientWidth,
      height: HEIGHT,
      padding: [10, 0, 0, 0],
      legend: { show: false },
      cursor: { show: false },
      scales: {
        x: { time: false, range: [-0.5, groups.length - 0.5] },
        y: { range: (_plot, _min, max) => [0, max * 1.05] },
      },
      axes: [
        {
          ...axis,
          size: 30,
          grid: { show: false },
          splits: () => xPositions,
          // On a narrow screen, leave out every second label, so that the labels don't overlap.
          values: ({ width }) =>
            groups.map(({ tick }, groupIndex) =>
              groupIndex % 2 === 1 && width < 50 * groups.length ? "" : tick,
            ),
        },
        {
          ...axis,
          size: currency ? 60 : 40,
          ...(!currency && { incrs: COUNT_TICK_STEPS }),
          grid: { stroke: color("--bs-border-color"), width: 1 },
          values: (_plot, tickValues) => tickValues.map(compactFormat.format),
        },
      ],
      series: [
        {},
        ...series.map((entry, index) => ({
          fill: color(entry.color),
          width: 0,
          points: { show: false },
          paths: uPlot.paths.bars?.({
            size: [0.7 / series.length],
            align: series.length === 1 ? 0 : index === 0 ? -1 : 1,
          }) as uPlot.Series.PathBuilder,
        })),
      ],
    },
    [
      xPositions,
      ...series.map((_, index) =>
        groups.map(({ amounts }) => (amounts[index] ?? 0) / unit),
      ),
    ],
    container,
  );
  plot.over.addEventListener("click", ({ offsetX }) => {
    const groupIndex = plot.posToIdx(offsetX);
    const [left, right = left] = groups[groupIndex]?.hrefs ?? [];
    const href = plot.posToVal(offsetX, "x") < groupIndex ? left : right;
    if (href) navigate(href);
  });
  const resizeObserver = new ResizeObserver(() =>
    plot.setSize({ width: container.clientWidth, height: HEIGHT }),
  );
  const themeObserver = new MutationObserver(() => plot.redraw());
  resizeObserver.observe(container);
  themeObserver.observe(document.documentElement, { attributeFilter: ["data-bs-theme"] });
  return () => {
    resizeObserver.disconnect();
    themeObserver.disconnect();
    plot.destroy();
  };
}
